import { useMemo } from 'react'
import type { Challenge } from '../../../contract/challenge.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Params } from '../../../contract/param.ts'
import type { LabTools } from '../../../contract/tools.ts'
import { loadModule } from '../../ui/module-loading.ts'
import { useLoaded } from '../../ui/use-loaded.ts'

const useOnDemand = <Value>(load: () => Promise<Value>): Value | undefined =>
  useLoaded(useMemo(() => () => loadModule(load), [load]))

/** Returns a lab's tools, or undefined while they load. */
export const useLabTools = (lab: AnyLab): LabTools | undefined => useOnDemand(lab.loadTools)

/** Returns a lab's challenges, or undefined while they load. */
export const useChallenges = (lab: AnyLab): readonly Challenge<Params>[] | undefined => useOnDemand(lab.loadChallenges)
