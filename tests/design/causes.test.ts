import { expect, test } from 'vitest'
import { TASK_MARKER } from '../../src/contract/design/task-marker.ts'
import { diagnoseDesign } from '../../src/course/check/explain-design.ts'
import { stateDiagram } from '../../src/design/design-slot.ts'
import { loadLabs } from '../../src/labs/catalog.ts'
import { runDesignTask } from '../course/check/runs.ts'

const labs = await loadLabs()

function check(id: string, key: string, design: string) {
  const lab = labs.find((candidate) => candidate.id === id)!
  const task = lab.designSlot!.selectedBy(design).tasks.find((candidate) => candidate.key === key)!
  const result = runDesignTask(lab, task, { design }, 0)
  return { ...result, ...diagnoseDesign(result) }
}

test('a state that allows calls during an outage is named, with the first call that it allowed', () => {
  const design = stateDiagram(
    '[*] --> Healthy',
    'Healthy --> Blocked : too many errors',
    'Blocked --> Testing : wait a bit',
    'Testing --> Healthy : call works',
    'Testing --> Blocked : call fails',
  )
  const { cause, failsAt, scenario } = check('circuit-breaker', 'stop', design + TASK_MARKER)
  expect(cause).toBe(
    'Blocked allows calls, so the backend still receives them while it is down. Its only exit is the arrow from ' +
      'Blocked to Testing (the recovery timeout ends).',
  )
  expect(failsAt).toBeGreaterThan(scenario.acts[0]!.at)
  expect(failsAt).toBeLessThan(scenario.acts[0]!.at + 5000)
})

const lock = ['[*] --> Open', 'Open --> Taken : acquire']

test.each([
  [
    'gossip',
    'notice',
    stateDiagram('[*] --> Fine'),
    expect.stringMatching(/^Fine reports a crashed node as alive instead of dead\. .* No arrow leaves Fine\.$/),
  ],
  [
    'gossip',
    'return',
    stateDiagram('[*] --> Fine', 'Fine --> Odd : silent', 'Fine --> Odd : accused', 'Odd : asked / suspect'),
    'Odd reports running nodes as suspect for too long. No arrow leaves Odd.',
  ],
  [
    'health-checks',
    'last',
    stateDiagram('[*] --> In', 'In --> Away : fail', 'In --> Away : timeout', 'Away : asked / out'),
    'Away keeps every pod of a service out while a dependency is down, so even requests that do not need it ' +
      'are rejected.',
  ],
  [
    'circuit-breaker',
    'return',
    stateDiagram('[*] --> A', 'A --> B : failure', 'B : call / reject'),
    'B rejects calls although the backend is up. No arrow leaves B.',
  ],
  [
    'rate-limiting',
    'burst',
    'flowchart TD\nStart --> Few{requests <= 3?}\nFew -->|Yes| Go[allow]\nFew -->|No| Stop[refuse]',
    'The path through “refuse” rejects requests that are within the limit. That path is taken when the answer to ' +
      '“At most 3 requests have arrived?” is “No”.',
  ],
  [
    'distributed-lock',
    'crash',
    stateDiagram(...lock, 'Taken --> Open : release [valid]'),
    'Taken keeps denying the lock after its holder has crashed. Its only exit is the arrow from Taken to Open (a ' +
      'client asks to release, if the sender holds the lock).',
  ],
  [
    'distributed-lock',
    'extend',
    stateDiagram(...lock, 'Taken --> Open : after 1 s'),
    'The arrow from Taken to Open (after 1 s) frees the lock while its holder is still using it. The holder asked to ' +
      'extend the lock, but that message was ignored. A loop, which is an arrow from a state to itself, restarts the ' +
      'state’s timer.',
  ],
  [
    'distributed-lock',
    'clock',
    stateDiagram('%% seat: client', '[*] --> Eager'),
    'Eager decides “write”, and the storage accepts that write after the client has lost the lock.',
  ],
  [
    'backpressure',
    'early',
    stateDiagram('[*] --> Go', 'Go --> Wait : [size > 50]', 'Wait : item / yellow'),
    'Wait still signals yellow when the queue is empty, so the consumer runs out of work. No arrow leaves Wait.',
  ],
])('%s, task “%s”: the cause uses the design’s own names', (id, key, design, cause) => {
  expect(check(id, key, design)).toMatchObject({ passed: false, cause })
})
