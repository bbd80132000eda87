import './beats.css'

interface BeatListProps {
  readonly titles: readonly string[]
  readonly current?: number
  readonly onSelect: (index: number) => void
}

/** The numbered beats of an incident. */
export function BeatList({ titles, current, onSelect }: BeatListProps) {
  return (
    <ol className="beats">
      {titles.map((title, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two beats can have the same title
        <li key={index}>
          <button type="button" aria-current={index === current ? 'step' : undefined} onClick={() => onSelect(index)}>
            <b>{index + 1}</b> {title}
          </button>
        </li>
      ))}
    </ol>
  )
}
