import { describe, expect, test } from 'vitest'
import { designOf } from '../../../src/contract/design/design-slot.ts'
import { asCode } from '../../../src/contract/param.ts'
import { findUnknownName, listCompletions } from '../../../src/course/model/code-outline.ts'
import { transpile } from '../../../src/design/code/transpile.ts'
import { labIds } from '../../../src/labs/catalog.ts'
import { loadCodingTask } from '../../../src/labs/task-catalog.ts'

const skeletonOf = async (lab: string): Promise<string> => designOf((await loadCodingTask(lab))!.starter)
const bucket = await skeletonOf('rate-limiting')
const withBody = (body: string): string => bucket.replace('return true', body)

/** Completes at the `|` of a text that replaces a skeleton's last return statement. */
function complete(body: string, skeleton = bucket): readonly string[] {
  const at = skeleton.lastIndexOf('return ')
  const source = skeleton.slice(0, at) + body.replace('|', '') + skeleton.slice(skeleton.indexOf('\n', at))
  return listCompletions(source, at + body.indexOf('|'), skeleton).names
}

describe('completion', () => {
  test.each(['this.config.|', 'this.config.ca|', 'if (x < this.config?.|)', 'const c = this.config\nc.|'])(
    'lists the settings in %j',
    (body) => expect(complete(body)).toEqual(['capacity', 'refillRate']),
  )

  test('lists the fields and methods of the class', async () => {
    expect(complete('this.seen = 1\nthis.|')).toEqual(['config', 'allow', 'seen'])
    expect(complete('this.|', await skeletonOf('backpressure'))).toEqual(['state', 'items', 'offer', 'take', 'config'])
  })

  test('lists the members of an argument', async () => {
    expect(complete('metrics.|', await skeletonOf('autoscaling'))).toEqual(['cpu', 'memory', 'rps'])
  })

  test.each([
    'request.token.|',
    'request.token?.ex|',
    'request.token!.|',
    'const token = request.token\ntoken.|',
    'const { token } = request\nif (token.|)',
    'const all: Request[] = []\nall[0].token.|',
    'const all: Request[] = []\nfor (const each of all) each.token.|',
    'const own: { last: Token | undefined } = load()\nown.last.|',
  ])('lists the members of a nested field in %j', async (body) => {
    const skeleton = await skeletonOf('api-gateway')
    const source = skeleton.replace("return 'allow'", body)
    const { names } = listCompletions(
      source.replace(body, body.replace(/\|(?! )/, '')),
      source.indexOf(body) + body.lastIndexOf('|'),
      skeleton,
    )
    expect(names).toEqual(['verified', 'expiresAt', 'scopes'])
  })

  test.each(['const a = a.b\na.|', '// this.config.|', '"this.config.|"', 'unknown.|', 'now.|', 'read().|', '1.|'])(
    'lists nothing in %j',
    (body) => expect(complete(body)).toEqual([]),
  )

  test('lists identifiers, and no words from comments', () => {
    expect(complete('|')).toEqual(expect.arrayContaining(['cost', 'now']))
    expect(complete('|')).not.toContain('the')
  })
})

describe('an unknown setting', () => {
  test.each([
    'return cost < this.config.capasity',
    'return cost < (this.config.capasity ?? 5)',
    'const { refillRate, capasity } = this.config',
    'const c = this.config; return c.capasity > 1',
  ])('is named with its line in %j', (body) => {
    expect(findUnknownName(withBody(body), bucket)).toEqual({
      message: 'Line 22: There is no setting “capasity”. Did you mean “capacity”?',
      line: 22,
    })
  })

  test('is found under any name for the settings, and if the interface has the same error', () => {
    const renamed = 'export class TokenBucket {\n  constructor(o) { this.size = o.refilRate }\n}'
    expect(findUnknownName(renamed, bucket)?.message).toMatch(/^Line 2: .*“refillRate”/)
    expect(findUnknownName(withBody('this.config.capacity').replaceAll('capacity', 'capasity'), bucket)?.line).toBe(22)
  })

  test.each([
    'class Bucket { constructor({ initial, at }) { this.tokens = initial; this.at = at } }',
    'export class Bucket { constructor(private config: Size) {} size() { return this.config.initial } }',
    'const sizeOf = (config) => config.initial',
  ])('is not reported in the helper %j', (helper) => {
    for (const source of [`${helper}\n${bucket}`, `${bucket}\n${helper}`])
      expect(findUnknownName(source, bucket)).toBeUndefined()
  })

  test('is found in the pattern of an unfinished constructor', () => {
    expect(findUnknownName('export class TokenBucket { constructor({ burst }) { if (', bucket)?.message).toContain(
      '“burst”',
    )
  })

  test('that resembles none gets the list', () => {
    expect(findUnknownName(withBody('this.config.burst'), bucket)?.message).toContain('are capacity, refillRate.')
  })

  test.each([
    '// this.config.capasity',
    'console.log("this.config.capasity")',
    'return this.config.maxKeys ?? 100',
    'const { capacity: size, maxKeys = 9 } = this.config',
    'this.config.extra = 1; return this.config.extra',
    'return other.config.size',
  ])('is not reported in %j', (body) => expect(findUnknownName(withBody(body), bucket)).toBeUndefined())

  test.each(labIds.slice(0, 7))(
    'is not in the skeleton or the reference of %s, but in a misspelt copy',
    async (lab) => {
      const { starter, reference } = (await loadCodingTask(lab))!
      const skeleton = designOf(starter)
      expect(findUnknownName(skeleton, skeleton)).toBeUndefined()
      expect(findUnknownName(designOf(reference), skeleton)).toBeUndefined()
      const misspelt = skeleton.replace(/\}\s*$/, 'get x() { return this.config.zzz } }')
      expect(findUnknownName(misspelt, skeleton)?.message).toMatch(/“zzz”\. The settings are \w/)
    },
  )
})

const gateway = await skeletonOf('api-gateway')

describe('an unknown field', () => {
  const find = (body: string) => findUnknownName(gateway.replace("return 'allow'", body), gateway)?.message

  test.each([
    [
      'const { token } = request; token.expires',
      /^Line \d+: Token has no field “expires”\. Did you mean “expiresAt”\?$/,
    ],
    ['request.token?.scope', /Token has no field “scope”\. Did you mean “scopes”/],
    ['request.verified', /Request has no field “verified”\. Its fields are id, user, scope, token\./],
  ])('is named in %j', (body, message) => expect(find(body)).toMatch(message))

  test.each([
    'request.token.scopes.length',
    'request.seen = true; request.seen',
    'request.hasOwnProperty("token")',
    'request[name]',
    'const own = { expires: 1 }; own.expires',
    'interface Loop extends Loop {}\nconst own: Loop = load(); own.any',
  ])('is not reported in %j', (body) => expect(find(body)).toBeUndefined())

  test('is not one that a type inherits', async () => {
    const skeleton = await skeletonOf('split-brain')
    const read = (field: string) =>
      findUnknownName(`${skeleton}\nconst read = (voter: Voter) => voter.${field}`, skeleton)
    expect(read('lastLogTerm')).toBeUndefined()
    expect(read('lastLogTern')?.message).toContain('Did you mean “lastLogTerm”?')
  })
})

describe('another language', () => {
  test.each([
    ['Python', 'import time\n\nclass TokenBucket:\n    def __init__(self, config):\n        self.tokens = {}'],
    ['Python', withBody('if tokens < cost:  # empty\n      return False')],
    ['Go', 'package limiter\n\ntype TokenBucket struct {\n\ttokens float64\n}'],
    ['Rust', 'impl TokenBucket {\n    pub fn allow(&mut self) -> bool { true }\n}'],
    ['Java or C#', 'public class TokenBucket {\n  public boolean allow(String key) { return true; }\n}'],
    ['C or C++', '#include <map>\nclass TokenBucket { public: bool allow(); };'],
    ['Ruby', 'class TokenBucket\n  def initialize(config)\n  end\nend'],
    ['a Mermaid diagram', 'stateDiagram-v2\n  [*] --> Closed'],
  ])('is named: %s', (language, source) => {
    expect(() => transpile(asCode(source))).toThrow(`This looks like ${language}, but TypeScript is expected.`)
  })

  test('is not blamed for an error in TypeScript', () => {
    expect(() => transpile(withBody('/*\ndef allow(self):\n*/ return (1'))).toThrow('Syntax error')
  })
})
