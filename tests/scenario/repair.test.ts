import { expect, test } from 'vitest'
import { runSimCommand } from '../../src/cli/sim-command.ts'
import { loadLabsFor } from '../../src/labs/catalog.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { readLink } from '../../src/scenario/sharing/codec.ts'
import { repairLink } from '../../src/scenario/sharing/repair.ts'

const labs = await loadLabsFor('circuit-breaker')
const lab = labs.find(({ id }) => id === 'circuit-breaker')!
const RUN = `#/circuit-breaker/play?s=${lab.semantics}&acts=3000:connectionErrors=1&end`

test.each([
  '#/circuit-breaker/play',
  RUN,
  '#/circuit-breaker?task=1.3',
  '#/circuit-breaker?acts=5000:burst(calls=50)',
  '#/circuit-breaker?say=It+opens.&end',
  'https://example.org/my%20site/#/drill?d=1.ab-_',
])('%s survives a sentence and HTML', (link) => {
  for (const end of ['', '.', ')', ').', ',', '!', '?', '>', '%3E', '".', '%22', '”', '%E2%80%9D', '**', '…', '\n'])
    for (const ampersand of ['&', '&amp;', '&amp;amp;'])
      expect(repairLink(link.replaceAll('&', ampersand) + end)).toBe(link)
})

test.each(['#/gossip?say=Look!', '#/distributed-lock?design=stateDiagram-v2%0AHeld%20--%3E%20[*]'])(
  'the text at the end of %s keeps its punctuation',
  (link) => expect(repairLink(link)).toBe(link),
)

test.each([
  ['#/circuit-breaker/play)', '#/circuit-breaker/play'],
  [`${RUN}.`, RUN],
  [RUN.replaceAll('&', '&amp;'), RUN],
])('%s opens the sender’s run without a notice, also in the CLI', async (received, sent) => {
  expect(readLink(received, labs)).toEqual({ ...readLink(sent, labs), notices: [] })
  const save = (link: string) => runSimCommand([link, '--save'])
  expect(await save(received)).toEqual({ ...(await save(sent)), status: 0 })
})

test('an unknown preset opens Play with a notice, and is an error in the CLI', async () => {
  expect(readLink('#/circuit-breaker/outag', labs)).toMatchObject({
    shared: { scenario: presetScenario(lab, 'play') },
    errors: ['the preset “outag” is unknown (did you mean “outage”?) and “play” was used'],
  })
  expect(await runSimCommand(['#/circuit-breaker/outag'])).toMatchObject({ status: 2 })
})
