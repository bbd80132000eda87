// Sentences that a release got wrong, each in the run in which it was reported.
import { expect, test } from 'vitest'
import { readingTime } from '../../src/base/reading-time.ts'
import { askBeats, askLastBeat, openLink, playForBeats } from './ask-beats.ts'

async function tell(address: string) {
  const { lab, scenario, time } = await openLink(`#/${address}`)
  const session = await playForBeats(lab, scenario, time)
  const incident = askBeats(session)
  const { caption, why } = session.handle({ id: 0, kind: 'why' })
  return {
    caption: caption.text,
    story: incident.beats.map(({ text }) => text.replaceAll('**', '')).join('\n'),
    why: why!.reasoning!.join(' '),
    askEnding: async () => (await askLastBeat(lab, scenario, time, incident)).text,
  }
}

test.each([
  [
    'gossip/play?acts=2900:fanout=1;6200:k=1&at=22000',
    /missed 9 nodes/,
    /at 10: 0 rumor deliveries were missed instead of 19\./,
  ],
  [
    'api-gateway/play?acts=3900:tries=1;7700:break&at=21000',
    /5 legitimate requests have failed since this fault/,
    /max attempts at 2: 2 legitimate requests were not served instead of 7\./,
  ],
  [
    'health-checks/play?livePeriod=10000&liveFall=1&backOffFirst=0&acts=5000:probeLoss=0.1&at=120000',
    /4 requests have failed since this change/,
    /threshold at 4: 0 requests were rejected needlessly instead of 2\./,
  ],
])('in %s, only the last beat quotes a replay, and its numbers are totals', async (address, total, ending) => {
  const { askEnding, story, why } = await tell(address)
  expect(story).toMatch(total)
  expect(story).not.toMatch(/replay|instead of/i)
  expect(`${story} ${why}`).not.toMatch(/[−-]\d+ requests/)
  expect(await askEnding()).toMatch(ending)
})

test.each([
  ['autoscaling/play?acts=30000:rate=3000&at=120000', /requests failed or were overdue instead of/],
  ['thundering-herd/play?v=2&acts=4000:recomputeTime=1500&at=12000', /reads failed or were overdue instead of/],
])('in %s, the last beat says that its count includes overdue work', async (address, ending) =>
  expect(await (await tell(address)).askEnding()).toMatch(ending),
)

test('a comparison that stopped waiting before the present says how far it counts', async () => {
  const { askEnding } = await tell(
    'backpressure/play?offered=0.083&serviceTime=4800&feedbackDelay=18000&' +
      'acts=392400:stop;603480:burst(items=21);954780:heal&at=1586700',
  )
  expect(await askEnding()).toMatch(/This counts up to 17:00\.7\./)
})

test.each([
  ['beyond what has been played', 'acts=6200:ttl=120;10300:crash&at=23300'],
  [
    'in a lull between two harms',
    'thinkTime=90000&workTime=48000&ttl=90000&acquireTimeout=300000&heartbeat=30000&' +
      'acts=522540:ttl=18000;768060:pause&at=1245780',
  ],
])('a comparison that ends %s says how far it counts', async (_, query) => {
  const { askEnding } = await tell(`distributed-lock/play?${query}`)
  expect(await askEnding()).toMatch(/lost while in use instead of \d+\. This counts up to/)
})

test('a comparison that counts later successes says how far it counts, and keeps its reason', async () => {
  const { askEnding } = await tell('circuit-breaker/play?acts=7820:kill;13330:heal&at=25397')
  expect(await askEnding()).toMatch(/succeeded instead of .* retry storm .* This counts up to 00:43\.3\./)
})

test('a comparison does not quote the delay of a change from before the incident', async () => {
  const { askEnding } = await tell('push-or-pull/play?changes=0&acts=2000:sendOne;30000:away&at=45000')
  expect(await askEnding()).not.toContain('a change took')
})

test('a comparison of settings does not end on the mechanism’s purpose', async () => {
  const { askEnding } = await tell(
    'deployment-controller/play?acts=86200:failureLimit=19;112900:breakVersion&at=220000',
  )
  expect(await askEnding()).toMatch(/with failure limit at 1: \d+ users were affected instead of [\d,]+\.$/i)
})

test('a backend that was repaired long ago is not said to keep its traffic', async () => {
  const { story, why } = await tell(
    'api-gateway/play?acts=4200:arrivalRate=25;7900:break;11600:guard=none;15300:noisy;20100:heal;23900:calm&at=33000',
  )
  expect(`${story.split('You repaired')[1]} ${why}`).not.toMatch(/failing backend|still faulty|breaks/)
  expect(story).toMatch(/You ended the flood.*\n.*the gateway retried/)
})

test('instances that were launched are not said to cover a load beyond their capacity', async () => {
  const { caption, story, why } = await tell('autoscaling/play?policy=tracking&acts=30000:rate=3000&at=70000')
  expect(caption).toContain('the policy waits for its recently launched instances')
  expect(story).toMatch(/Capacity is short\. The policy waits/)
  expect(`${caption} ${story} ${why}`).not.toContain('cover')
})

test('a scale-up after a surge has the queue and the starting instances that explain it', async () => {
  const { story } = await tell('autoscaling/play?acts=48900:surge;107700:outage&at=174706')
  expect(story).toMatch(/surge has ended.*yet to drain\.\n.*from 7 to 9 instances\. Both counts include/)
})

test.each([
  [15_291, 'Earlier, you pressed “Pause the holder”'],
  [5500, 'You pressed “Pause the holder”'],
])('at %d ms, Why says “%s”', async (time, told) =>
  expect((await tell(`distributed-lock/play?acts=1100:pause&at=${time}`)).why).toContain(told),
)

test('ejections for several reasons are not all put down to one', async () => {
  const { caption } = await tell(
    'api-gateway/play?arrivalRate=0.8&openWait=30000&openWaitLongest=60000&acts=3000:break;20000:flaky=1&at=40000',
  )
  expect(caption).toContain('partly because of server errors')
})

test.each<[string, string, Partial<Record<'caption' | 'story' | 'why', RegExp>>, RegExp?]>([
  [
    'a call is not said to be cancelled while cancellation is off',
    'cascading-timeouts/play?v=2&acts=3100:cancels=false;7400:stop;14900:start&at=25000',
    { story: /drops it unstarted, because it failed the deadline check/ },
    /A cancellation told/,
  ],
  [
    'a calm run’s Why counts the failures of its chapters, and no request in flight',
    'cascading-timeouts/play?v=2&acts=3100:cancels=false;7400:stop;14900:start&at=25000',
    {
      story: /7 requests have failed.*1 request has been rejected/s,
      why: /that helped: 8 requests failed or were rejected instead of/,
    },
  ],
  [
    'Why leaves out the harm from before the incident, as its chapter does',
    'oscillation/play?acts=42751:more&at=49000',
    { story: /85 requests have been rejected since this action/, why: /as a result 85 requests were rejected/ },
  ],
  [
    'a failed call has the reason that the model recorded',
    'circuit-breaker/play?acts=3000:connectionErrors=0.9&at=9000',
    { story: /A call failed because it could not connect/, why: /could not connect/ },
  ],
  [
    'a cause is not “also” one if no other is named',
    'gossip/play?acts=5446:fanout=1;8297:partition;17895:heal&at=30232',
    { why: /\. You pressed “Partition”, which does harm\./ },
  ],
  [
    'work that outlasts the timeout is not called overload',
    'cascading-timeouts/play?v=2&acts=4000:arrivalRate=7;8000:callTimeout=400&at=20000',
    { story: /request was rejected\. The work at C takes longer than the timeout/ },
  ],
  [
    'no probe is said to route traffic while readiness is off',
    'health-checks/play?acts=4000:readyReads=none;9000:dbDown;20000:heal&at=40000',
    { why: /Without a readiness probe/ },
    /enough probes/,
  ],
  [
    'Why adds up the rejections of each strategy while it was shown',
    'rate-limiting/play?acts=2500:background=12;8000:focus=slidingLog&at=15000',
    { story: /33 calls have been rejected.*55 calls have been rejected/s, why: /88 calls were rejected/ },
  ],
  [
    'a chapter says why the autoscaler did nothing',
    'autoscaling/play?acts=20000:policy=tracking;50000:rate=1000;100000:surge&at=240000',
    { story: /traffic surge.*the policy waits/s, why: /the policy waits/ },
  ],
  [
    'a count that exceeds the first scale-up is explained',
    'autoscaling/play?acts=67000:surge&at=340000',
    { story: /from 3 to 5.*After 2 scale-ups.*With 7 serving/s },
    /cannot read higher|at most 100%/,
  ],
  [
    'an HPA’s small steps are put down to the CPU’s limit',
    'autoscaling/play?policy=hpa&maxInstances=24&hpaCpu=0.5&acts=60000:rate=3000&at=400000',
    { story: /CPU cannot read higher/, why: /at most 100%, so a target of 50% can only double/ },
  ],
  [
    'one scale-up after a zone failure does not bring back earlier flapping',
    'autoscaling/play?acts=140000:rate=1500;390000:lower=0.75;630000:lower=0.35;728000:outage&at=750000',
    { caption: /scaled up/ },
  ],
  [
    'a count at its maximum is not said to be corrected',
    'oscillation/play?most=105&acts=8000:more&at=70000',
    { story: /maximum is 105, so scaling cannot end the shortage/ },
    /to see what is left/,
  ],
  [
    'a window that is too small never opens the breaker',
    'circuit-breaker/play?profile=hystrix&minimumCalls=20&retryShare=0&arrivalRate=1&acts=15000:kill&at=120000',
    { caption: /never opens/, story: /holds only 10 at this load, so it never opens/, why: /never has the 20 results/ },
    /more (results|calls)/,
  ],
  [
    'chance can still fill such a window',
    'circuit-breaker/play?profile=hystrix&minimumCalls=20&retryShare=0&arrivalRate=1&arrivals=poisson&acts=15000:kill&at=60000',
    { story: /opens late or never/, why: /rarely has/ },
  ],
  [
    'a setting that the policy does not use is said to have no effect',
    'autoscaling/play?acts=20000:highAlarm=0.08;30000:surge&at=60000',
    { story: /“High alarm threshold” to 8%\. It has no effect/ },
  ],
  [
    'a hidden setting that still applies is not said to have no effect',
    'traffic-shaper/play?acts=3000:filmPriority=3&at=6000',
    { story: /^You (raised|lowered|set)/ },
    /no effect/,
  ],
  [
    'a stopped consumer’s harm includes the overdue items',
    'backpressure/play?acts=3000:stop&at=35000',
    { story: /No items have been lost since this fault, but \d+ are overdue/ },
  ],
  [
    'the end of a surge is told although the capacity is still short',
    'autoscaling/play?acts=102000:rate=2450;126000:surge;184600:outage&at=215000',
    { story: /surge has ended, but the capacity is still short/ },
  ],
  [
    'a breaker without traffic is not said to pass calls',
    'circuit-breaker/play?acts=3000:arrivalRate=0;6000:kill&at=15000',
    { story: /backend is down.*Users send no calls/ },
    /every call goes/,
  ],
  [
    'a faulty release is not blamed for an overload',
    'deployment-controller/play?acts=86000:failureLimit=14;130000:arrivalRate=400;167800:breakVersion&at=192000',
    { story: /since this fault, mostly for lack of capacity/ },
  ],
  [
    'random pauses that cost no lock are told',
    'distributed-lock/play?acts=5002:pauseRate=0.05;5209:pauseRate=0.16;5433:pauseRate=0.3;' +
      '5770:pauseRate=0.41;6035:pauseRate=0.46&at=12272',
    { story: /client has paused since this change/ },
  ],
  [
    'a change is not said to be pushed before a message can arrive',
    'push-or-pull/play?pullEvery=60000&resyncEvery=300000&retryEvery=60000&spread=120000&history=600000&' +
      'latency=18000&acts=249000:more&at=255000',
    { story: /You added a worker/ },
    /already reached/,
  ],
  [
    'requests that were always slow do not become slow',
    'api-gateway/play?arrivalRate=0.8&serviceTime=2000&tryTimeout=10000&timeout=30000&' +
      'acts=60000:flaky=0.99;90000:flaky=0&at=160000',
    { story: /the work itself takes long/ },
    /recent legitimate requests were slow/,
  ],
  [
    'a fault that changed nothing in a harmless run is not called harmful',
    'hysteresis/play?acts=20457:band=0.17;29334:level=0.57;30173:level=0.73;31707:level=0.91;36632:wild;' +
      '41385:noise=0.16&at=63612',
    { why: /You raised “Pool utilization”/ },
    /by itself/,
  ],
  [
    'a second cause that added nothing to this run is told as a possibility',
    'thundering-herd/play?v=2&acts=3807:ttl=3000;4175:ttl=180000;5530:clients=3;7038:stampede;9804:recomputeTime=700;' +
      '13681:recomputeTime=100&at=22274',
    { why: /“Recompute time”.*which would do harm by itself/ },
  ],
  [
    'a fault is not blamed for requests that the service time alone makes slow',
    'api-gateway/play?arrivalRate=0.8&tryTimeout=10000&timeout=30000&serviceTime=2000&acts=149280:break&at=158970',
    { why: /Separately, you pressed “Break a backend”.*slow because the work itself takes long/ },
    /slow because backend/,
  ],
  [
    'a count during the incident is not told as the present one',
    'oscillation/play?acts=49237:load=1060;50328:load=1200;51833:load=1380;53569:load=1560;55246:load=1700;' +
      '56741:load=1740;57845:load=1520;59390:load=1100;60723:load=860;62003:load=1020;63147:load=1380;' +
      '64487:load=1720;66053:load=1880&at=76303',
    { why: /During the incident: The count swung/ },
    /now has/,
  ],
  [
    'one request in flight is no harm',
    'feedback-loops/play?arrivalRate=1.417&peakPeriod=600000&late=limit&actsAfter=60000&timeout=60000&' +
      'acts=396960:pause;721440:arrivalRate=3.5;738480:arrivalRate=7.833;754680:arrivalRate=10&at=1639260',
    { why: /no (clear|lasting) harm/ },
  ],
  [
    'a second cause that added to the harm is not told as a mere possibility',
    'health-checks/play?acts=9662:readyFall=4;10311:readyFall=6;10968:readyFall=7;11635:readyFall=9;12065:readyFall=12;' +
      '19575:arrivalRate=40;20028:arrivalRate=400;27132:hang;29917:dbDown&at=49626',
    { why: /“Take database down”, which does harm even by itself/ },
  ],
  [
    'a contributor is named once',
    'without-consensus/play?acts=10954:rate=14;11263:rate=37;11566:rate=49;14893:cut;18930:loss=0.07;19140:loss=0.23;' +
      '19481:loss=0.43;19750:loss=0.59;20091:loss=0.66;28049:loss=0.56;28270:loss=0.33;28470:loss=0.1;28686:loss=0&at=46678',
    { why: /“Partition the network” also contributed/ },
    /contributed\); also/,
  ],
  [
    'a chapter without a stale write does not deny an earlier one',
    'distributed-lock/play?acts=1100:pause;9000:heartbeat=400&at=12000',
    { story: /stale write has been rejected.*No stale write has been accepted\./s },
  ],
  [
    'the end of a flood does not deny user 1’s recurring bursts',
    'rate-limiting/play?acts=3000:flood;5000:pattern=bursts;9000:endFlood&at=14000',
    { story: /“Restore normal rate” was pressed, but had no effect/ },
  ],
  [
    'a slow move is not said to have reached its value when it began',
    'hysteresis/play?acts=1438440:wild;1916520:noise=0.04;1947060:noise=0.07;1977360:noise=0.12;2006520:noise=0.16;' +
      '2040840:noise=0.19;2080320:noise=0.2;3269640:noise=0.16;3300180:noise=0.07;3339660:noise=0.03&at=3754200',
    { story: /against 1,\d{3} without/, why: /Starting at 55:00\.1, you lowered “Noise” to 3%/ },
  ],
  [
    'a move of a few seconds is not said to have reached its value when it began',
    'rate-limiting/play?acts=7000:background=200;13400:background=40;14400:background=1.8&at=22600',
    { why: /Starting at 00:13\.4, you lowered “Request rate” to 1\.8\/s/ },
  ],
  [
    'overdue reads are not counted as failed',
    'thundering-herd/play?v=2&readEvery=300000&patience=180000&ttl=90000&refreshAfter=72000&recomputeTime=6000&' +
      'acts=167100:stampede;232600:recomputeTime=300000;569800:recomputeTime=6000&at=1010700',
    { why: /reads failed or were overdue/ },
  ],
  [
    'a flood and its end add to the share that user 1 has of the other traffic',
    'rate-limiting/play?acts=5000:background=1000;8000:flood;12000:endFlood&at=16000',
    { story: /adds 20 calls a second to the usual traffic/ },
    /sends one call every/,
  ],
  [
    'the wait for the next poll is not told as the harm of a crash that is over',
    'push-or-pull/play?v=2&s=2&acts=5298:away&at=11422&end',
    { story: /After a later change, agents wait for their next poll/ },
  ],
  [
    'a window that is large enough only needs more results',
    'circuit-breaker/play?profile=hystrix&minimumCalls=20&arrivalRate=2&acts=1000:kill&at=6000',
    { story: /more results/ },
    /never/,
  ],
  [
    'restarts that never end are told as such',
    'health-checks/play?livePeriod=10000&liveFall=3&startTime=45000&acts=8000:hang&at=400000',
    { story: /the restarts never end/, why: /the restarts never end/ },
  ],
  [
    'requests to stopped pods are put down to the pre-stop delay',
    'deployment-controller/play?replicas=8&strategy=rolling&endpointLag=3000&at=240000',
    { story: /needs 3 s to remove/, why: /“Pre-stop delay” is shorter than the endpoint removal lag/ },
    /canary/i,
  ],
  [
    'callers without a timeout are not said to have waited for one',
    'circuit-breaker/play?callTimeout=0&acts=3000:kill;20000:heal&at=40000',
    { why: /timed out or became overdue/ },
  ],
  [
    'a slider that a button reset is said to begin again from there',
    'push-or-pull/play?pullEvery=60000&acts=475000:changes=56;735000:kill;1256000:resume;1488000:changes=66&at=1717000',
    { why: /later raised it from 4 to 66/ },
  ],
])('%s', async (_, address, expected, wrong) => {
  const told = await tell(address)
  expect(told).toMatchObject(
    Object.fromEntries(Object.entries(expected).map(([key, text]) => [key, expect.stringMatching(text)])),
  )
  if (wrong) expect(`${told.caption} ${told.story} ${told.why}`).not.toMatch(wrong)
})

test('the caption of an outage can be read before the breaker’s response replaces it', async () => {
  const { caption } = await tell('circuit-breaker/play?acts=4000:kill&at=4500')
  expect([caption.includes('went **down**'), readingTime(caption) <= 2300]).toEqual([true, true])
})

test('fencing that rejects only stale writes is credited with that, although none was valid', async () => {
  const { askEnding } = await tell('distributed-lock/play?v=2&workTime=8000&heartbeat=0&at=30000')
  expect(await askEnding()).toMatch(/accepted 0 stale writes instead of 7\..* rejected/)
})

test('Why counts an acquire timeout as harm', async () => {
  const { why } = await tell('distributed-lock/play?v=2&acts=13960:workTime=5000;17924:workTime=4000&at=26025')
  expect(why).toMatch(/as a result \d+ attempts? to acquire the lock timed out/)
})
