import { describe, expect, test } from 'vitest'
import { hasClearWinner, rankLabs } from '../../../src/app/features/play/design/recognition.ts'
import { planPaste } from '../../../src/app/shell/pages/pasted-content.ts'
import { findLinkFragment } from '../../../src/app/shell/pasted-link.ts'
import { loadLabs } from '../../../src/labs/catalog.ts'
import { findImporters, findRejections } from '../../../src/scenario/config/import.ts'

const labs = await loadLabs()
const PICTURE = { type: 'image/png' }

test.each([
  ['a text with a picture of it', 'graph TD\nA --> B\nB --> C', [PICTURE], true, 'text'],
  ['a picture', '', [PICTURE], false, 'files'],
  ['a file with its name', 'envoy.yaml', [{ type: '' }], false, 'files'],
  ['a stack trace', 'TimeoutError: no response\n  at call (client.js)', [], true, 'quietly'],
  ['a few words', 'pods restart', [], true, undefined],
  ['one setting', 'strategy: Recreate', [], true, 'quietly'],
  ['YAML without its line breaks', 'strategy: rollingUpdate: maxSurge: 1', [], true, 'text'],
  ['a log line', 'error: statusCode: 503', [], true, 'quietly'],
  ['a command', 'kubectl autoscale deployment web --max=4', [], true, 'quietly'],
  ['a long text', 'x'.repeat(5001), [], false, 'text'],
])('%s is pasted', (_, text, files, isSearch, opens) => {
  expect(planPaste(text, files)).toEqual({ isSearch, opens })
})

test.each([
  ['https://app.example.com/#/settings', undefined],
  ['https://app.example.com/docs', undefined],
  ['https://app.example.com/#/gossip/play?at=5', '/gossip/play?at=5'],
  ['https://app.example.com/#/embed/gossip', '/embed/gossip'],
  ['https://app.example.com/#/system', '/system'],
  ['https://app.example.com/#/glossary', '/glossary'],
  ['https://app.example.com/gossip.html', '/gossip/play'],
  ['https://setpoint.test/#/gosip', '/gosip'],
  ['#/gosip', '/gosip'],
])('the link %s opens %s', (link, fragment) => {
  expect(findLinkFragment(link, 'https://setpoint.test')).toBe(fragment)
})

test('an NGINX file with a variable rate also lists Rate limiting, with its error', async () => {
  const text = `upstream app { server a:80 max_fails=3 fail_timeout=10s; }
limit_req_zone $binary_remote_addr zone=api:10m rate=\${RATE}r/s;
server { location / { limit_req zone=api burst=20; proxy_pass http://app; } }`
  const reading = (await findImporters(text, labs)).map(({ lab }) => lab)
  expect(reading).not.toEqual([])
  const others = labs.filter((lab) => !reading.includes(lab))
  expect((await findRejections(text, others)).map(({ lab, failed }) => [lab.id, failed])).toEqual([
    ['rate-limiting', expect.stringContaining('RATE')],
  ])
})

describe('a pasted diagram', () => {
  const states = (statements: string) => `stateDiagram-v2\n${statements.replaceAll('; ', '\n')}`
  const flow = (statements: string) => `flowchart TD\n${statements.replaceAll('; ', '\n')}`
  const DETECTOR = states('[*] --> Alive; Alive --> Suspect: no ack; Suspect --> Dead: timeout; Dead --> [*]')

  test.each([
    ['gossip', DETECTOR],
    ['circuit-breaker', states('Closed --> Open: failures; Open --> HalfOpen: timeout; HalfOpen --> Closed: ok')],
    ['distributed-lock', states('[*] --> Acquiring: tryLock(); Acquiring --> Acquired: Succeeded')],
    ['health-checks', states('[*] --> Healthy; Healthy --> Unhealthy: 3 failures; Unhealthy --> Healthy: passes')],
    ['rate-limiting', flow('A --> B{Tokens available?}; B -->|Yes| C[Allow]; B -->|No| D[Reject]')],
    ['backpressure', flow('Producer --> B{Queue full?}; B -->|Yes| C[Drop]; B -->|No| D[Enqueue]')],
    ['autoscaling', flow('A --> B{CPU > 70%?}; B -->|Yes| C[Scale out]; B -->|No| D[Keep]')],
    ...labs.flatMap(({ id, designSlot }) => (designSlot ? [[id, designSlot.reference]] : [])),
  ])('opens in %s (%#)', (id, text) => {
    const ranked = rankLabs(labs, text)
    expect([ranked[0]!.lab.id, hasClearWinner(ranked)]).toEqual([id, true])
  })

  test('scores nothing for a wait, which every lab can read', () => {
    const ranked = rankLabs(labs, states('[*] --> A; A --> B: wait 5 seconds; B --> A: wait 9 seconds'))
    expect(ranked.map(({ score }) => score)).toEqual(ranked.map(() => 0))
  })

  test('has no winner if no lab recognises it', () => {
    expect(hasClearWinner(rankLabs(labs, states('[*] --> Draft; Draft --> Published: approved')))).toBe(false)
  })

  test('is taken out of a long README, whatever other diagrams that has', () => {
    const block = (source: string) => `\`\`\`mermaid\n${source}\n\`\`\``
    const readme = ['# Members', block(flow('Web --> Api')), 'Some prose. '.repeat(2000), block(DETECTOR), 'More.']
    expect(rankLabs(labs, readme.join('\n\n'))[0]).toMatchObject({
      lab: { id: 'gossip' },
      design: expect.stringMatching(/^stateDiagram-v2\n.*Dead --> \[\*\]$/s),
    })
  })
})

test.each([
  [[5], true],
  [[4], false],
  [[9, 6], true],
  [[8, 6], false],
  [[], false],
])('the scores %j have a clear winner: %s', (scores, isClear) => {
  expect(hasClearWinner(scores.map((score) => ({ score })))).toBe(isClear)
})
