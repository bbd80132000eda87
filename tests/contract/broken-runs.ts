import type { AnyLab } from '../../src/contract/lab.ts'
import { itemAt, overAdmittingLab, type RuleViolationCase, withHandler } from './broken.ts'
import { gate } from './toy-diagrams.ts'
import { type ToyEvent, type ToyParams, type ToyWorld, toyLab, toyModel } from './toy-lab.ts'
import { challenges, presets, searches } from './toy-lesson.ts'

/** Counts its runs outside the simulation state, so that no two of them end alike, however many events they have. */
function withLeakBetweenRuns(): AnyLab {
  let runs = 0
  return withHandler(toyModel.handle, {
    start(ctx) {
      runs += 1
      return { ...toyModel.start(ctx), calls: runs }
    },
  })
}

/** Counts a run's events outside the simulation state. */
function withHiddenCounter(): AnyLab {
  let hidden = 0
  return withHandler(
    (world, event, ctx) => {
      hidden += 1
      if (hidden % 5 === 0) world.refused -= 1
      toyModel.handle(world, event, ctx)
    },
    {
      start(ctx) {
        hidden = 0
        return toyModel.start(ctx)
      },
    },
  )
}

const breaking = itemAt(presets)
const few = itemAt(challenges)
const none = itemAt(challenges, 1)
const fits = itemAt(toyLab.invariants)
const calls = itemAt(Object.values(toyLab.probes))
const refused = itemAt(Object.values(toyLab.probes), 1)

/** Wrongly judges an earlier failure by the current setting. */
const retroactiveInvariantLab: AnyLab = {
  ...toyLab,
  invariants: [{ ...fits, holds: ({ state }: ToyWorld, { breaks }: ToyParams) => breaks > 0 || state !== 'down' }],
}

/** Labs whose runs break a rule. */
export const brokenRuns: readonly RuleViolationCase[] = [
  {
    rule: 'the first preset shows a fault or change within 5 s and reaches its pause point within 20 s',
    message: /no fault occurs in the first 5 s of calm\nthe pause point of calm is not reached/,
    lab: {
      ...toyLab,
      presets: [{ ...itemAt(presets, 2), fault: ['calm'], pauseAt: { part: 'gate.breaks', times: 1 } }],
    },
  },
  {
    rule: 'runs are deterministic and depend on the seed',
    message: /runs differently the second time/,
    lab: withLeakBetweenRuns(),
  },
  {
    rule: 'runs are deterministic and depend on the seed',
    message: /seeds make no difference/,
    lab: {
      ...withHandler((world, event, ctx) => {
        if (event.type === 'call') world.calls += 1
        ctx.after(100, event)
      }),
    },
  },
  {
    rule: 'frame length and observers do not affect a run',
    message: /differs when stepped or observed/,
    lab: withHandler((world, event, ctx) => {
      if ('observer' in ctx && ctx.observer !== undefined) world.refused -= 1
      toyModel.handle(world, event, ctx)
    }),
  },
  { rule: 'seeking gives the same state as replaying', message: /differs at event/, lab: withHiddenCounter() },
  {
    rule: 'a run resumes identically from a JSON copy or structured clone of its snapshot',
    message: /resumes differently from a clone/,
    lab: withHandler((world, event, ctx) => {
      const shared = 'shared' in world ? (world.shared as { n: number }) : { n: 0 }
      Object.assign(world, { shared })
      shared.n += 1
      if ('shared' in event) world.refused -= (event.shared as { n: number }).n
      toyModel.handle(world, event, ctx)
      if (event.type === 'call') ctx.after(50, { type: 'repair', shared } as ToyEvent)
    }),
  },
  {
    rule: 'a run resumes identically from a JSON copy or structured clone of its snapshot',
    message: /Simulation state must contain plain data only/,
    lab: {
      ...withHandler(toyModel.handle, {
        start: (ctx) => Object.assign(toyModel.start(ctx), { map: new Map() }),
      }),
    },
  },
  {
    rule: 'handlers do not mutate events',
    message: /it threw: Cannot assign to read only property/,
    lab: withHandler((world, event, ctx) => {
      toyModel.handle(world, event, ctx)
      if (event.type === 'burst') (event as { calls: number }).calls = 0
    }),
  },
  {
    rule: 'a link reproduces its run exactly',
    message: /preset breaking has no valid link/,
    lab: { ...toyLab, presets: [{ ...breaking, params: { rate: 0.30001 } }] },
  },
  {
    rule: 'invariants hold after every event of every preset',
    message: /^fits is violated in preset breaking at event \d+, [\d.]+ ms/,
    lab: overAdmittingLab,
  },
  {
    rule: 'random settings and acts never stall a run or violate an invariant',
    message: /^the invariant fits is violated in #\/toy-gate\?.*acts=\d/,
    lab: retroactiveInvariantLab,
  },
  {
    rule: 'random settings and acts never stall a run or violate an invariant',
    message: /^it threw “Gate: no edge empties from \w+” in #\/toy-gate/,
    lab: withHandler((world, event, ctx) => {
      toyModel.handle(world, event, ctx)
      if (event.type === 'burst' && !ctx.params.strict) world.state = gate.next(world.state, 'empties')
    }),
  },
  {
    rule: 'random settings and acts never stall a run or violate an invariant',
    message: /^virtual time does not advance in #\/toy-gate/,
    lab: withHandler((world, event, ctx) => {
      if (event.type === 'repair') ctx.after(0, event)
      toyModel.handle(world, event, ctx)
    }),
  },
  {
    rule: 'any setting may change in any state of any machine, and no machine gets stuck',
    message: /^breaks 0\.1 → 0 in gate\.down.*: the invariant fits is violated$/m,
    lab: retroactiveInvariantLab,
  },
  {
    rule: 'any setting may change in any state of any machine, and no machine gets stuck',
    message: /^strict true → false in gate\.down.*: the machine is stuck$/m,
    lab: withHandler((world, event, ctx) => {
      if (event.type !== 'repair' || ctx.params.strict) toyModel.handle(world, event, ctx)
    }),
  },
  {
    rule: 'every invariant is checked in some preset',
    message: /^fits is never checked/,
    lab: { ...toyLab, invariants: [{ ...fits, holds: () => undefined }] },
  },
  {
    rule: 'probes are finite or NaN, and counters never decrease',
    message: /calls decreases to -1[\s\S]*refused is Infinity/,
    lab: {
      ...toyLab,
      probes: {
        calls: { ...calls, read: (_: unknown, __: unknown, now: number) => (now < 500 ? 0 : -1) },
        refused: { ...refused, read: (_: unknown, __: unknown, now: number) => (now < 900 ? 0 : Infinity) },
      },
    },
  },
  {
    rule: 'every preset records its expected parts in time',
    message: /breaking records gate\.breaks \d+ times until 20000 ms, not 1000000/,
    lab: {
      ...toyLab,
      presets: [{ ...breaking, shows: { by: 20_000, parts: { 'gate.breaks': 1e6 } } }, ...presets.slice(1)],
    },
  },
  {
    rule: 'every transition, flow edge and sequence message is reachable',
    message: /^gate\.repairs is never recorded$/,
    lab: withHandler((world, event, ctx) => {
      if (event.type !== 'repair') toyModel.handle(world, event, ctx)
    }),
  },
  {
    rule: 'challenges fail with default settings and pass with their solution',
    message: /few is solved by doing nothing under 3 seeds[\s\S]*none is not solved under seed 1: refused 0\.\d+/,
    lab: {
      ...toyLab,
      challenges: [
        { ...few, goals: [{ probe: 'calls', atLeast: 1 }] },
        { ...none, solution: {} },
      ],
    },
  },
  {
    rule: 'each search finds a violation with unsafe settings and none with safe settings',
    message: /breaks finds nothing in 50 runs[\s\S]*breaks finds a violation after \d+ runs/,
    lab: { ...toyLab, searches: [{ ...itemAt(searches), finds: { breaks: 0 }, findsNone: { breaks: 0.5 } }] },
  },
]
