interface ImportButtonsProps {
  readonly label: string
  /** The resulting system, if there is one to apply. */
  readonly result: string | undefined
  readonly onApply: (result: string) => void
  readonly onClose: () => void
}

export function ImportButtons({ label, onApply, onClose, result }: ImportButtonsProps) {
  return (
    <div className="dialog-buttons">
      <button type="button" className="button primary" disabled={result === undefined} onClick={() => onApply(result!)}>
        {label}
      </button>
      <button type="button" className="button" onClick={onClose}>
        Cancel
      </button>
    </div>
  )
}
