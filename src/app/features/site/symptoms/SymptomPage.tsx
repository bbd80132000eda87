import './symptom.css'
import { ChevronLeft } from 'lucide-react'
import { useEffect, useId, useMemo, useState } from 'react'
import { getHashQuery } from '../../../state/routing/navigation.ts'
import { type SymptomKey, symptomTitles } from '../../../state/routing/symptom-routes.ts'
import { LoadError } from '../../../ui/LoadError.tsx'
import { PageBar } from '../navigation/PageBar.tsx'
import { symptoms } from './catalog.ts'
import { buildLabLink } from './diagnosis.ts'
import { FixPanel } from './Fix.tsx'
import { describeRounding, parseInputs, readFieldTexts, serializeInputs, validateField } from './inputs.ts'
import { FixComparison, VerdictSummary } from './Result.tsx'
import { SymptomList } from './SymptomList.tsx'
import { savedSymptomInputs } from './store.ts'
import type { SymptomField } from './symptom.ts'
import { useDiagnosis } from './use-diagnosis.ts'

/** Shows a symptom's inputs, verdict and fixes, or lists all symptoms if the route names none. */
export default function SymptomPage({ name }: { readonly name: SymptomKey | undefined }) {
  return (
    <div className="page symptom-page">
      <PageBar />
      {name ? (
        <Columns name={name} />
      ) : (
        <main id="main" className="text-page" tabIndex={-1}>
          <h1>What is happening to your system?</h1>
          <p>This link does not match a symptom. Choose one from the list.</p>
          <SymptomList />
        </main>
      )}
    </div>
  )
}

/** Holds the field texts, and saves valid inputs to the URL and to browser storage. */
function useInputs(name: SymptomKey) {
  const symptom = symptoms[name]
  const [texts, setTexts] = useState(() =>
    readFieldTexts(symptom, getHashQuery() || (savedSymptomInputs.getState()[name] ?? '')),
  )
  const { inputs, error } = useMemo(() => parseInputs(symptom, texts), [symptom, texts])
  const query = inputs && serializeInputs(inputs)
  useEffect(() => {
    if (query === undefined) return
    history.replaceState(history.state, '', `#/why/${name}?${query}`)
    savedSymptomInputs.setState({ [name]: query })
  }, [name, query])
  return {
    texts,
    inputs,
    error,
    setText: (field: string, text: string) => setTexts({ ...texts, [field]: text }),
    retry: () => setTexts({ ...texts }),
  }
}

function Columns({ name }: { readonly name: SymptomKey }) {
  const symptom = symptoms[name]
  const { texts, inputs, error, setText, retry } = useInputs(name)
  const [fixKey, setFixKey] = useState<string>()
  const { measured, diagnosis, threshold, failure } = useDiagnosis(symptom, inputs, fixKey)
  const isBusy = failure === undefined && diagnosis?.inputs !== inputs
  return (
    <main id="main" className="symptom" tabIndex={-1}>
      <section aria-label="Your system">
        <a className="symptom-back" href="#/">
          <ChevronLeft size={16} strokeWidth={1.75} aria-hidden /> All symptoms
        </a>
        <h1>{symptomTitles[name]}</h1>
        <h2>Your system</h2>
        {Object.entries(symptom.fields).map(([key, field]) => (
          <NumberField key={key} field={field} text={texts[key] ?? ''} onChange={(text) => setText(key, text)} />
        ))}
        <p className="symptom-aside">
          <strong>Assumptions.</strong> {symptom.assumptions}{' '}
          {measured && <a href={buildLabLink(measured)}>Change them in the lab</a>}
        </p>
      </section>
      <section className="symptom-result" aria-label="What happens">
        <h2>What happens{isBusy && ' · simulating…'}</h2>
        <p className={error ? 'symptom-error' : 'unseen'} role="status">
          {error && `These values cannot be simulated. ${error}`}
        </p>
        {failure !== undefined && <LoadError what="The verdict" failure={failure} onRetry={retry} />}
        {measured && (
          <div aria-busy={measured.inputs !== inputs}>
            <VerdictSummary measured={measured} threshold={threshold} />
          </div>
        )}
        {diagnosis && (
          <div className="symptom-variants" aria-busy={isBusy}>
            <FixComparison diagnosis={diagnosis} />
          </div>
        )}
      </section>
      <section aria-label="What to change" aria-busy={isBusy}>
        <h2>What to change</h2>
        {diagnosis && <FixPanel diagnosis={diagnosis} selectedKey={fixKey} onSelect={setFixKey} />}
      </section>
    </main>
  )
}

interface NumberFieldProps {
  readonly field: SymptomField
  readonly text: string
  readonly onChange: (text: string) => void
}

function NumberField({ field, text, onChange }: NumberFieldProps) {
  const id = useId()
  const error = validateField(field, text)
  return (
    <div className="symptom-field">
      <label>
        <strong>{field.label}</strong>
        <input
          inputMode="decimal"
          autoComplete="off"
          value={text}
          aria-invalid={error !== undefined}
          aria-describedby={id}
          onChange={({ target }) => onChange(target.value)}
        />
        {field.suffix}
      </label>
      <small id={id} className={error && 'symptom-error'} aria-live="polite">
        {error ?? describeRounding(field, text) ?? field.help}
      </small>
    </div>
  )
}
