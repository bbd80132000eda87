import { formatDuration } from '../../../base/units.ts'
import { type ActOrSetting, type Cause, createExplainers } from '../../../contract/explanation.ts'
import type { LockEvent } from '../model/events.ts'
import { messageNouns } from '../model/message-kinds.ts'
import type { Obstacle, Setback } from '../model/obstacles.ts'
import type { LockWorld } from '../model/world.ts'
import type { params } from '../params/index.ts'

export const { defineEvent, explainCaption } = createExplainers<typeof params, LockWorld, LockEvent>()

const messageActs = ['loseRequest', 'loseRelease', 'delayRenewal', 'delayWrite', 'dropMessage', 'delayMessage']

/** Every way in which an obstacle can arise. */
export const sources: Readonly<Record<Obstacle, readonly ActOrSetting<typeof params>[]>> = {
  crash: [{ act: 'crash' }, { setting: 'crashRate', harmless: 0 }],
  lateRelease: [{ setting: 'releaseBy', harmless: 'owner' }],
  pause: [{ act: 'pause' }, { setting: 'pauseRate', harmless: 0 }],
  partition: [{ act: 'cut' }],
  messageFault: messageActs.map((act) => ({ act })),
  restart: [{ act: 'restart' }],
  clockStep: [{ act: 'step' }],
  slowApi: [{ setting: 'apiTime', harmless: 10 }],
  loss: [{ setting: 'loss', harmless: 0 }],
}

/** Offers each recorded obstacle as the cause of `effect`, a clause whose subject is the client. */
export function listCauses(effect: string, setback: Setback | undefined): readonly Cause<typeof params>[] {
  if (!setback) return []
  const clauses: Readonly<Record<Obstacle, string>> = {
    crash: 'it crashed',
    lateRelease: 'a late release from another client freed it',
    // Say "at least", because another pause can still prolong this one.
    pause: `a pause of at least ${formatDuration(setback.pauseLength)} had stopped it`,
    partition: 'a partition cut it off from the service',
    messageFault: `its ${messageNouns[setback.faultedKind]} was dropped or delayed`,
    restart: 'the service restarted',
    clockStep: 'a wall clock jumped',
    slowApi: 'the API server took longer than the request timeout',
    loss: 'the network lost some of its messages',
  }
  return setback.obstacles.map((each) => ({ blames: sources[each], text: `${effect} because ${clauses[each]}.` }))
}

/** Says why a client no longer had its lock. */
export function explainLockLoss({ actors }: LockWorld, client: number): readonly Cause<typeof params>[] {
  const loss = actors[client - 1]!.obstacles.lockLoss
  return listCauses(`Client ${client} lost its ${loss?.ttl ? `${formatDuration(loss.ttl)} lease` : 'lock'}`, loss)
}
