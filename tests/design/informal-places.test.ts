import { expect, test } from 'vitest'
import { withVersionMarker } from '../../src/contract/design/design-slot.ts'
import { loadLab } from '../../src/labs/catalog.ts'

/** Returns the rules that the last arrow runs as, and the warnings of the whole diagram. */
async function readLast(id: string, ...lines: readonly string[]) {
  const text = withVersionMarker(['stateDiagram-v2', ...lines].join('\n'))
  const { diagnostics } = (await loadLab(id))!.designSlot!.review(text)
  return {
    rule: diagnostics.find(({ line, runsAs }) => line === lines.length + 2 && runsAs)?.runsAs,
    faults: diagnostics.filter(({ isWarning, severity }) => isWarning || severity !== 'note').length,
  }
}

const lock = ['[*] --> Free', 'Held --> Free : lease expires']
const check = ['[*] --> Healthy', 'Healthy --> Unhealthy : probe fails']
const cycle = ['Healthy --> Unhealthy : probe fails', 'Unhealthy --> Healthy : probe passes']
const queue = ['[*] --> Normal', 'Throttled --> Normal : below the low mark']
const detector = ['[*] --> Alive', 'Alive --> Suspect : no ack']

test.each([
  ['distributed-lock', lock, 'Free --> Held : row inserted', 'acquire'],
  ['gossip', detector, 'Suspect --> Alive : it speaks again', 'alive anew'],
  ['backpressure', queue, 'Normal --> Throttled : the buffer piles up', '[size >= high mark]'],
])('in %s, unclear words get the only rule that fits their states', async (id, lines, arrow, rule) => {
  expect(await readLast(id, ...lines, arrow)).toEqual({ rule, faults: 0 })
})

test.each([
  ['distributed-lock', lock, 'Free --> Held : 2 rows inserted'],
  ['health-checks', check, 'Unhealthy --> Healthy : problem not solved'],
  ['backpressure', queue, 'Normal --> Throttled : the buffer uses much memory'],
  ['gossip', [...detector, 'Suspect --> Alive : refuted'], 'Alive --> Dead : silent for deadAfter'],
  ['health-checks', ['[*] --> Healthy', ...cycle], 'Unhealthy --> Restarted : too many attempts'],
])('in %s, words that say more are still asked about (%#)', async (id, lines, arrow) => {
  const { faults, rule } = await readLast(id, ...lines, arrow)
  expect([rule, faults > 0]).toEqual([undefined, true])
})

test('a health check says that the rule of unclear words is a guess', async () => {
  const read = await readLast('health-checks', ...check, 'Unhealthy --> Healthy : problem solved')
  expect(read).toEqual({ rule: 'pass', faults: 1 })
})

test('a state before the mechanism takes no time, and an arrow that leaves it for good never fires', async () => {
  const started = ['[*] --> Listed', 'Probing : asked / out', 'Probing --> Healthy : probe passes', ...cycle]
  expect(await readLast('health-checks', ...started, 'Listed --> Probing : scheduled')).toEqual({
    rule: '[else]',
    faults: 0,
  })
  expect(await readLast('health-checks', '[*] --> Healthy', ...cycle, 'Healthy --> Gone : unlisted')).toEqual({
    rule: 'no effect',
    faults: 0,
  })
})

const breaker = ['[*] --> Closed', 'HalfOpen --> Closed : success']
const cooling = ['state Open {', '[*] --> Cooling', 'Cooling --> Ready : timer of 45 s ends', '}']

test.each([
  ['circuit-breaker', [...breaker, 'Open --> HalfOpen : cooldown'], 'Closed --> Open : 4 failed calls or any error'],
  ['circuit-breaker', [...breaker, ...cooling, 'Open --> HalfOpen : next attempt'], 'Closed --> Open : 4 failures'],
  ['backpressure', [...queue, 'Throttled : new items are dropped'], 'Normal --> Throttled : above the high mark'],
])('in %s, words that no rule reproduces get a warning (%#)', async (id, lines, arrow) => {
  expect((await readLast(id, ...lines, arrow)).faults).toBe(1)
})

test('a detector’s test of a message’s age is a timeout', async () => {
  const arrow = 'Suspect --> Dead : now - lastSeen > limit (reports a leave)'
  expect((await readLast('gossip', ...detector, arrow)).rule).toBe('after suspicion timeout')
})
