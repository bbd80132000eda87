import type { ServiceSpec } from './types.ts'

export const usesCpu = ({ cpuTime, serviceTime }: ServiceSpec): boolean =>
  Math.min(cpuTime ?? Infinity, serviceTime) > 0
