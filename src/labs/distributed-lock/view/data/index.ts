import type { View } from '../../../../contract/lab.ts'
import type { LockWorld } from '../../model/world.ts'
import type { params } from '../../params/index.ts'
import { readFencing } from './fencing.ts'
import { readMessages } from './messages.ts'
import { readLockSystem } from './system.ts'
import { readHolders } from './timeline.ts'

/** The custom views that `View.tsx` renders. */
export const views: readonly View<typeof params, LockWorld>[] = [
  { key: 'holders', tab: 'Holders', read: readLockSystem, first: true },
  { key: 'timeline', tab: 'Timeline of holders', read: readHolders, first: true },
  { key: 'fencing', tab: 'Safety with fencing', read: readFencing, first: true },
  { key: 'messages', tab: 'Message timeline', read: readMessages },
]
