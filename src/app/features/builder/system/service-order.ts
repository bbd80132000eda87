import type { ServiceData } from '../../../../system/view-data.ts'

const roleRanks = { cause: 0, victim: 1, fine: 2 } as const

/** Utilisation is compared in steps of this size, so that services with a similar load do not keep changing places. */
const STEP = 0.1

const loadOf = ({ utilisation }: ServiceData): number => Math.round(utilisation / STEP) || 0

/** Sorts services with the bottleneck first: causes, then their victims, and within each group the busiest. */
export const sortByBottleneck = (services: readonly ServiceData[]): readonly ServiceData[] =>
  services.toSorted((a, b) => roleRanks[a.role.kind] - roleRanks[b.role.kind] || loadOf(b) - loadOf(a))

export const sortByName = (services: readonly ServiceData[]): readonly ServiceData[] =>
  services.toSorted((a, b) => a.title.localeCompare(b.title))
