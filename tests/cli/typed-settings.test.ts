import { expect, test } from 'vitest'
import { toLink } from '../../src/api/index.ts'
import { runSimCommand } from '../../src/cli/sim-command.ts'

const sim = (options: string) => runSimCommand(`--until 1s --lab ${options}`.split(' '))

test.each([
  ['system', 'traffic.rate', '100/min', 1.666667],
  ['circuit-breaker', 'arrivalRate', '100/min', 1.667],
  ['rate-limiting', 'patternRate', '1000/h', 0.278],
  ['push-or-pull', 'changes', '100/min', 100],
  ['gossip', 'rumorRate', '2/s', 120],
  ['autoscaling', 'crashRate', '1/min', 60],
])('%s takes %s=%s as a setting and in an act', async (lab, name, text, value) => {
  expect(JSON.parse((await sim(`${lab} --set ${name}=${text} --save`)).stdout).params[name]).toBe(value)
  expect(JSON.parse((await sim(`${lab} --act 1:${name}=${text} --save`)).stdout).acts).toContainEqual({
    at: 1,
    set: { [name]: value },
  })
})

test.each(['100/min,200/min', '100/min..200/min', '100/min..200/min/3'])('a sweep takes %s', async (values) => {
  expect(await sim(`circuit-breaker --sweep arrivalRate=${values} --seeds 1`)).toMatchObject({ status: 0 })
})

test('the API takes a rate with its unit', async () => {
  expect(await toLink({ lab: 'circuit-breaker' }, { set: { arrivalRate: '100/min' } })).toContain('arrivalRate=1.667')
})

test('noticeable rounding is reported, and a rate never becomes 0', async () => {
  expect((await sim('circuit-breaker --set arrivalRate=10/h')).stderr).toContain('10/h was rounded to 0.003/s')
  expect((await sim('autoscaling --set crashRate=1/d')).status).toBe(2)
})

test.each([
  ['--set podCpu=0.25', /podCpu has no effect.*\(capacity\)/],
  ['--set podMemory=512', /podMemory has no effect/],
  ['--set hpaCpuValue=0.3', /hpaCpuValue has no effect.*hpaCpuBy=value/],
])('%s says that it has no effect', async (options, notice) => {
  expect(await sim(`autoscaling --preset hpa ${options}`)).toMatchObject({
    status: 0,
    stderr: expect.stringMatching(notice),
  })
})

test.each(['--set ', '--versus ', '--act 1:'])('a setting that %s puts to use gets no such notice', async (option) => {
  expect(await sim(`autoscaling --preset hpa --set podCpu=0.25 ${option}hpaCpuBy=value --save`)).toMatchObject({
    status: 0,
    stderr: expect.not.stringContaining('no effect'),
  })
})

test.each([
  'traffic-shaper --preset upload --set filmLimit=shape',
  'rate-limiting --preset boundary --set longestWait=1s',
])('%s is out of view, but has an effect', async (options) => {
  expect(await sim(options)).toMatchObject({ status: 0, stderr: expect.not.stringContaining('no effect') })
})
