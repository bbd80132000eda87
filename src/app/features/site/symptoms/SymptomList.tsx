import { ChevronRight } from 'lucide-react'
import { symptomKeys, symptomTitles } from '../../../state/routing/symptom-routes.ts'

/** Links to the pages of all symptoms. */
export function SymptomList() {
  return (
    <ul className="symptom-list">
      {symptomKeys.map((key) => (
        <li key={key}>
          <a href={`#/why/${key}`}>
            {symptomTitles[key]}
            <ChevronRight size={16} strokeWidth={1.75} aria-hidden />
          </a>
        </li>
      ))}
    </ul>
  )
}
