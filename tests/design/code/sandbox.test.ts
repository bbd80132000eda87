import { beforeAll, describe, expect, test } from 'vitest'
import { CodeError, type CodeObject, returns } from '../../../src/contract/design/code-slot.ts'
import { MAX_CODE_LENGTH } from '../../../src/contract/param.ts'
import { CODE_LIMITS } from '../../../src/design/code/limits.ts'
import { rateLimiting } from '../../../src/labs/rate-limiting/lab.ts'

const code = rateLimiting.designSlot!.code!
beforeAll(code.load)

/** A class whose method has its body on line 3. */
const withBody = (body: string): string =>
  `export class TokenBucket {\n  allow(...args: unknown[]) {\n    ${body}\n  }\n}`
const construct = (source: string): CodeObject => code.open(source).construct({ capacity: 10, refillRate: 2 })
const evaluate = (expression: string) => construct(withBody(`return ${expression}`)).call('allow', [], returns.anything)

function findFailure(source: string): CodeError | undefined {
  try {
    construct(source).call('allow', [], returns.boolean)
    return undefined
  } catch (error) {
    if (error instanceof CodeError) return error
    throw error
  }
}

describe('a failure', () => {
  test.each([
    ['an endless loop', withBody('for (;;) Math.abs(1)'), 'work', 3],
    ['a loop that catches its interruption', withBody('for (;;) try { for (;;) Math.abs(1) } catch {}'), 'work', 3],
    ['a loop without calls', withBody('let i = 0\nwhile (true) {\ni++\n}'), 'work', 4],
    ['a loop at the top level', 'let x = 0\nwhile (true) x = Math.abs(x)', 'work', 2],
    ['a loop in a returned getter', withBody('return { get a() { for (;;) Math.abs(1) } }'), 'work', 3],
    ['a backtracking regular expression', withBody('return /(a+)+$/.test("a".repeat(60) + "b")'), 'work', 3],
    [
      'a long native call',
      withBody('return [].includes.call({ length: Number.MAX_SAFE_INTEGER }, 1)\nfor (;;);'),
      'work',
      3,
    ],
    ['repeated large copies', withBody('const a = new Uint8Array(4e6); for (;;) a.copyWithin(1, 0)'), 'work', 3],
    ['endless recursion', withBody('return this.allow()'), 'recursion', 3],
    ['deeply nested JSON', withBody('return JSON.parse("[".repeat(100000))'), 'recursion', undefined],
    ['a growing array', withBody('const all = []; for (;;) all.push(new Array(1000).fill(0))'), 'memory', undefined],
    ['one huge allocation', withBody('try { new Uint8Array(1e9) } catch {} return true'), 'memory', undefined],
    ['an exception', withBody('throw new RangeError("no")'), 'exception', 3],
    ['an exception that cannot be read', withBody('throw { get stack() { for (;;); } }'), 'exception', undefined],
    ['an import', `import fs from 'node:fs'\nfs.read()\n${withBody('')}`, 'exception', 1],
    ['a timer', withBody('setTimeout(() => {}, 1)'), 'exception', 3],
    ['a promise', withBody('Promise.resolve().then(() => {}); return true'), 'exception', undefined],
    ['a syntax error', withBody('const = 1'), 'syntax', 3],
    ['a repeated declaration', withBody('let a; let a;'), 'syntax', 3],
    [
      'brackets that make the parser backtrack',
      withBody(`${'(a = '.repeat(60)}1${') => 1'.repeat(60)}`),
      'syntax',
      undefined,
    ],
    ['a missing export', 'class TokenBucket {}', 'export', undefined],
    ['a missing method', 'export class TokenBucket {}', 'export', undefined],
    ['a wrong return value', withBody('return 1'), 'return', undefined],
    ['a tampered response', withBody('Array.prototype.toJSON = () => 1; return true'), 'return', undefined],
    ['oversized source', withBody(' '.repeat(MAX_CODE_LENGTH)), 'size', undefined],
  ])('is reported for %s, and the next program runs', (_, source, kind, line) => {
    const failure = findFailure(source)
    expect(failure?.kind).toBe(kind)
    if (line !== undefined) expect(failure?.line).toBe(line)
    expect(evaluate('[1, 2].map((n) => n * 2)')).toEqual([2, 4])
  })

  test('says what happened and what to do', () => {
    expect(findFailure(withBody('return'))?.message).toBe('allow() returned undefined. It must return true or false.')
    expect(findFailure(withBody('throw new RangeError("no")'))?.message).toBe('Line 3: allow() threw RangeError: no.')
    expect(findFailure('export class TokenBucket { async allow() {} }')?.message).toMatch(/Remove async/)
  })

  test('ends many slow calls, each of which is within the limit', () => {
    const object = construct(withBody('for (let i = 0; i < 200_000; i += 1); return true'))
    expect(object.call('allow', [], returns.boolean)).toBe(true)
    expect(() => Array.from({ length: 100 }, () => object.call('allow', [], returns.boolean))).toThrow(/work limit/)
  })
})

test('code sees no host objects', () => {
  const names = ['fetch', 'process', 'self', 'window', 'document', 'localStorage', 'WebAssembly', 'std', 'os']
  expect(
    evaluate(`${JSON.stringify(names)}.filter((name) => name in args.constructor.constructor('return this')())`),
  ).toEqual([])
})

test('values that JSON lacks cross the boundary in both directions', () => {
  const values = [undefined, NaN, Infinity, -Infinity, null, 0.1, 'é😀', { a: [1] }]
  expect(construct(withBody('return args')).call('allow', values, returns.anything)).toEqual(values)
})

test('time and randomness come from the run', () => {
  const draw = (seed: number) => {
    const program = code.open(withBody('return [Date.now(), performance.now(), Math.random()]'), seed)
    program.now = 1500
    return program.construct({}).call('allow', [], returns.anything)
  }
  expect(draw(1)).toEqual([1500, 1500, expect.any(Number)])
  expect(draw(1)).toEqual(draw(1))
  expect(draw(2)).not.toEqual(draw(1))
})

test('programs that take turns keep their own module state', () => {
  const source = `let calls = 0\n${withBody('return ++calls')}`
  const first = construct(source)
  const second = construct(source)
  expect([first, first, second, first, second].map((object) => object.call('allow', [], returns.count))).toEqual([
    1, 2, 1, 3, 2,
  ])
})

test('console.log formats values, and is limited in lines and length', () => {
  const program = code.open(`console.log('a', { b: NaN }, new Map([[1, 2]]))
    for (let i = 0; i < 5000; i += 1) console.log('x'.repeat(500))\n${withBody('')}`)
  const lines = program.takeLog()
  expect(lines[0]).toBe('a {"b":NaN} [[1,2]]')
  expect(lines[1]).toHaveLength(CODE_LIMITS.logLength)
  expect(lines.slice(CODE_LIMITS.logLines)).toEqual([expect.stringContaining('Later lines are dropped')])
})

describe('the source runs as written', () => {
  const slower = { capacity: 3, refillRate: 2 }

  test('a private name in a string stays, and a private field is not listed', () => {
    const program = code.open(`export class TokenBucket {
      #rate = 1
      allow() { console.log('see #rate', this.#rate); return Object.keys(this) }
    }`)
    expect(program.construct({}).call('allow', [], returns.anything)).toEqual([])
    expect(program.takeLog()).toEqual(['see #rate 1'])
  })

  test.each([
    ['keeps the argument', '#config\nconstructor(c) { this.#config = c }\nget #max() { return this.#config.capacity }'],
    ['copies a setting', '#max\nconstructor(c) { this.#max = c.capacity }'],
  ])('a comment changes nothing in a class that %s', (_, members) => {
    const resultWith = (comment: string) => {
      const object = construct(
        `export class TokenBucket { ${comment}\n#calls = 0\n${members}\nallow() { return [this.#max, ++this.#calls] } }`,
      )
      object.call('allow', [], returns.anything)
      return [object.configure(slower), object.call('allow', [], returns.anything)]
    }
    expect(resultWith('// a refill extends the burst')).toEqual(resultWith(''))
  })

  test('a stored record keeps the value that a setting had', () => {
    const object = construct(`export class TokenBucket {
      history = []
      constructor(private config) {}
      allow() { this.history.push({ capacity: this.config.capacity }); return this.history }
    }`)
    object.call('allow', [], returns.anything)
    object.configure(slower)
    expect(object.call('allow', [], returns.anything)).toEqual([{ capacity: 10 }, { capacity: 3 }])
  })

  test('a setting that the class converted in place stays converted when another changes', () => {
    const object = construct(`export class TokenBucket {
      constructor(private config) { config.refillRate /= 1000 }
      allow() { return { ...this.config } }
    }`)
    expect(object.configure(slower)).toBe(true)
    expect(object.call('allow', [], returns.anything)).toEqual({ capacity: 3, refillRate: 0.002 })
  })

  test.each([
    ['this.config = config', 1],
    ['this.capacity = config.capacity', 2],
  ])('the constructor runs only for the instance in use: %s', (statement, constructed) => {
    const object = construct(`let limiter, constructed = 0
    export class TokenBucket {
      constructor(config) { ${statement}; limiter = this; constructed += 1 }
      allow() { return [limiter === this, constructed] }
    }`)
    object.configure(slower)
    expect(object.call('allow', [], returns.anything)).toEqual([true, constructed])
  })
})

describe('a changed setting', () => {
  const counting = (members: string, capacity: string): string =>
    `export class TokenBucket { calls = 0\n${members}\nallow() { return [${capacity}, ++this.calls] } }`

  function changeCapacity(source: string) {
    const program = code.open(source)
    const object = program.construct({ capacity: 10, refillRate: 2 })
    expect(object.call('allow', [], returns.anything)).toEqual([10, 1])
    const keepsState = object.configure({ capacity: 30, refillRate: 2 })
    return { keepsState, result: object.call('allow', [], returns.anything), log: program.takeLog() }
  }

  test.each([
    ['the stored argument', counting('constructor(private config) {}', 'this.config.capacity')],
    ['a closure over the argument', counting('constructor(c) { this.max = () => c.capacity }', 'this.max()')],
    ['a class that copied another', counting('constructor(private c) { this.r = c.refillRate }', 'this.c.capacity')],
    [
      'a configure method',
      counting('constructor(c) { this.configure(c) }\nconfigure(c) { this.max = c.capacity }', 'this.max'),
    ],
  ])('reaches %s and keeps the state', (_, source) => {
    expect(changeCapacity(source)).toEqual({ keepsState: true, result: [30, 2], log: [] })
  })

  test.each([
    ['a field', counting('constructor({ capacity }) { this.max = capacity }', 'this.max')],
    ['a derived field', counting('constructor(c) { this.limits = { half: c.capacity / 2 } }', 'this.limits.half * 2')],
    ['a private field', counting('#max\nconstructor(c) { this.#max = c.capacity }', 'this.#max')],
    ['a copy of the argument', counting('constructor(c) { this.c = { ...c } }', 'this.c.capacity')],
    ['the size of a buffer', counting('constructor(c) { this.all = new Uint8Array(c.capacity) }', 'this.all.length')],
    ['a closure', counting('constructor({ capacity }) { this.max = () => capacity }', 'this.max()')],
  ])('constructs a class again that keeps it in %s, and says so', (_, source) => {
    const log = [expect.stringContaining('constructed again to apply capacity.')]
    expect(changeCapacity(source)).toEqual({ keepsState: false, result: [30, 1], log })
  })
})

test('a syntax error is found without running the code', async () => {
  expect(await code.findSyntaxError(withBody('const = 1'))).toMatchObject({ kind: 'syntax', line: 3 })
  expect(await code.findSyntaxError('for (;;);')).toBeUndefined()
})
