import { useState } from 'react'
import { clearUserData } from '../../../state/storage/storage.ts'

/** Describes the stored user data and deletes it after confirmation. */
export function ClearStorage() {
  const [isConfirming, setConfirming] = useState(false)
  return (
    <>
      <h3>Data stored in this browser</h3>
      <p>
        Your preferences, progress, systems, designs, code, notes, sequences, last run and symptom inputs are stored
        locally. Nothing is sent to a server. You can save a backup on the About page.
      </p>
      <div className="dialog-buttons">
        <button type="button" className="button" onClick={() => setConfirming(!isConfirming)}>
          {isConfirming ? 'Keep my data' : 'Clear all data'}
        </button>
        {isConfirming && (
          <button type="button" className="button failed-text" onClick={clearUserData}>
            Delete everything. This cannot be undone.
          </button>
        )}
      </div>
    </>
  )
}
