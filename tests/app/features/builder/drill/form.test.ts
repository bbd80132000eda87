import { expect, test } from 'vitest'
import { withFixableSection } from '../../../../../src/app/features/builder/drill/fixable.ts'
import { listCalls, listPossibleMechanisms } from '../../../../../src/app/features/builder/system/builder/parts.ts'
import { parseSystem } from '../../../../../src/system/format/parse.ts'

test('a drill’s form can tune a cache, but cannot add one or change the facts about it', () => {
  const spec = parseSystem(
    'traffic: { to: web, rate: 5 }\nservices: { web: { calls: { db: { cache: { ttl: 3s } }, ads: {} } }, db: {}, ads: {} }',
  ).spec!
  const [cached, plain] = listCalls(spec).map((call) =>
    listPossibleMechanisms(spec, withFixableSection(call)).find(({ title }) => title === 'Cache'),
  )
  expect(cached!.section.fields).toHaveProperty('ttl')
  expect(cached!.section.fields).not.toHaveProperty('keys')
  expect(cached!.section.otherKeys).not.toHaveProperty('server')
  expect(plain).toBeUndefined()
})
