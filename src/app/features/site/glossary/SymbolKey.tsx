import './definitions.css'
import { useSession } from '../../../state/session/session.ts'
import { listSymbols } from './symbols.ts'

/** Lists the picture's symbols, which a keyboard cannot reach and which may move too fast to point at. */
export default function SymbolKey() {
  return listSymbols(useSession(({ lab }) => lab?.id ?? '')).map(({ term, text }) => (
    <p key={term} className="term-definition symbol-key">
      <b>{term}:</b> {text}
    </p>
  ))
}
