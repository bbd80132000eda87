import type { Samples } from '../../worker/protocol.ts'

export const isCounter = ({ here }: Samples, probe: string): boolean => probe in here.totals
