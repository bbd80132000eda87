import { useEffect, useRef, useState } from 'react'
import { keepIdleWorkersAlive } from '../../../../worker/client.ts'
import { runSweepInWorkers, SWEEP_DEBOUNCE } from '../../../state/jobs/sweep.ts'
import { fetchLabCore } from '../../../state/session/loaded-labs.ts'
import { type Diagnosis, type MeasuredCase, measureFix, measureVariant, type SweepRunner } from './diagnosis.ts'
import type { Symptom, SymptomInputs } from './symptom.ts'
import { findThreshold, type SymptomThreshold } from './threshold.ts'

/** The latest results, in order of arrival. They stay visible while new inputs are measured. */
interface Progress {
  readonly measured?: MeasuredCase
  readonly diagnosis?: Diagnosis
  /** Always belongs to `measured`. */
  readonly threshold?: SymptomThreshold | undefined
  readonly failure?: unknown
}

/** Measures a symptom whenever `inputs` changes, with a debounce. Selecting another fix measures only that fix. */
export function useDiagnosis(
  symptom: Symptom,
  inputs: SymptomInputs | undefined,
  fixKey: string | undefined,
): Progress {
  const [progress, setProgress] = useState<Progress>({})
  const latest = useRef(progress)
  const initialInputs = useRef(inputs)
  useEffect(keepIdleWorkersAlive, [])
  useEffect(() => {
    if (!inputs) return undefined
    const controller = new AbortController()
    const runSweep: SweepRunner = (sweep) => runSweepInWorkers(sweep, controller.signal)
    const reusable = latest.current.measured?.inputs === inputs ? latest.current : {}
    const publish = (next: Progress): void => {
      if (controller.signal.aborted) return
      latest.current = next.failure || latest.current.failure ? next : { ...latest.current, ...next }
      setProgress(latest.current)
    }
    const measure = async (): Promise<void> => {
      const lab = await fetchLabCore(symptom.lab)
      if (!lab) throw new Error(`Unknown lab: ${symptom.lab}`)
      const symptomCase = { lab, exporters: (await lab.loadTools()).exporters, symptom, inputs }
      const measured = reusable.measured ?? { ...symptomCase, current: await measureVariant(symptomCase, runSweep) }
      publish({ measured, threshold: reusable.threshold })
      publish({ diagnosis: await measureFix(measured, runSweep, fixKey) })
      publish({ threshold: reusable.threshold ?? (await findThreshold(measured, runSweep)) })
    }
    const delay = reusable.measured || inputs === initialInputs.current ? 0 : SWEEP_DEBOUNCE
    const timer = setTimeout(() => void measure().catch((failure: unknown) => publish({ failure })), delay)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [symptom, inputs, fixKey])
  return inputs ? progress : {}
}
