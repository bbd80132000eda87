import type { Explanation } from '../contract/account.ts'
import { fillTemplate, formatTemplateValue } from '../contract/display/text.ts'
import type { Params } from '../contract/param.ts'
import type { Design } from './design.ts'
import type { HasDesignSlot, TestedGuard } from './driver.ts'
import { toPlaceholder } from './expression.ts'

function describeGuard({ states }: Design, { holds, rule, values }: TestedGuard): string {
  const { compared, condition } = states
    .flatMap((state) => [...state.arrows, ...state.rules])
    .find(({ index }) => index === rule)!
  const names = Object.fromEntries(compared.map((named) => [toPlaceholder(named), named.name]))
  const readings = compared.map(
    ({ name, unit = '' }, at) => `${name} = ${formatTemplateValue(values[at] ?? NaN, unit)}`,
  )
  const result = `“${fillTemplate(condition, names).replace(/[{}]/g, '')}” was ${holds}`
  return readings.length > 0 ? `${result}, with ${readings.join(' and ')}` : result
}

/** Explains a diagram's latest decision by the last guard that it tested. Without one, the latest transition comes first. */
export const explainDecision = (design: Design): Explanation<Params, HasDesignSlot, unknown> => ({
  kind: 'design',
  account({ occurrence, present }) {
    const { answer, code, guard } = present.world.designSlot!
    if (code || answer === '') return undefined
    const reason = guard ? `after ${describeGuard(design, guard)}` : 'without testing a condition'
    const decision = `Your diagram last decided “${answer}” ${reason}.`
    return guard || design.flowchart || !occurrence ? { rule: decision } : { present: decision }
  },
})
