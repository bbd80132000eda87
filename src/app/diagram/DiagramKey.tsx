import './diagram-key.css'

const MARKS = {
  filled: 'Current state, main outcome or failing input',
  passed: 'Just passed through',
  wide: 'Just fired, or carries the traffic',
  trace: 'Led here earlier',
  next: 'Can fire next',
  unused: 'Nothing goes here now',
}

/** Explains the marks of a live diagram. */
export default function DiagramKey() {
  return (
    <div className="diagram-key">
      <div className="menu-heading">Diagram key</div>
      {Object.entries(MARKS).map(([mark, meaning]) => (
        <div key={mark} data-mark={mark}>
          {meaning}
        </div>
      ))}
      <div>Percentages cover the last 3 s of playback.</div>
    </div>
  )
}
