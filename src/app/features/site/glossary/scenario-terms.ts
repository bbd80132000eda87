/** Glossary entries for the API gateway, deployment controller and traffic shaper labs. */
export const scenarioTerms = [
  {
    term: 'authentication',
    text: 'Verifying who sent a request, here by checking its token. A failure returns HTTP 401.',
    labs: ['api-gateway'],
  },
  {
    term: 'authorization',
    text: "Checking that an authenticated caller has permission, here by the token's scope. A denial returns HTTP 403.",
    labs: ['api-gateway'],
  },
  {
    term: 'blue-green',
    text: 'A release that starts a full second set of instances, then switches all traffic to it at once.',
    labs: ['deployment-controller'],
  },
  {
    term: 'bufferbloat',
    text: 'High latency caused by an oversized buffer that stays full, because senders slow down only on packet loss.',
    labs: ['traffic-shaper'],
  },
  {
    term: 'canary',
    also: ['canaries'],
    text: 'A new version that first receives a small percentage of real traffic, so that a defect affects few users.',
    labs: ['deployment-controller'],
  },
  {
    term: 'CUSUM',
    text: 'Cumulative sum: a test that adds up evidence of a change and never falls below zero.',
    labs: ['deployment-controller'],
  },
  {
    term: 'EWMA',
    text: 'Exponentially weighted moving average: older samples have less weight. Peak EWMA jumps to any higher sample.',
    labs: ['api-gateway'],
  },
  {
    term: 'fair queueing',
    text: 'Scheduling with one queue per class or flow, served in turn so that each gets equal or weighted bandwidth.',
    labs: ['traffic-shaper'],
  },
  {
    term: 'HTB',
    text:
      'Hierarchical token bucket, a Linux packet scheduler. ' +
      'Each class has a guaranteed rate and can borrow up to a ceiling.',
    labs: ['traffic-shaper'],
  },
  {
    term: 'least connections',
    text: 'A load balancing policy that selects the backend with the fewest requests in flight.',
    labs: ['api-gateway'],
  },
  {
    term: 'outlier ejection',
    text: 'Temporarily removing a backend from load balancing because real requests to it fail.',
    labs: ['api-gateway'],
  },
  {
    term: 'panic mode',
    text: 'When too few backends look healthy, Envoy ignores their health and sends requests to all.',
    labs: ['api-gateway'],
  },
  {
    term: 'poison request',
    text: 'A request that crashes any server that processes it.',
    labs: ['api-gateway'],
  },
  {
    term: 'policing',
    also: ['policer'],
    text:
      'Dropping packets that exceed a rate. ' +
      'It adds no delay, but senders that back off on loss may get far less than that rate.',
    labs: ['traffic-shaper'],
  },
  {
    term: 'retry budget',
    text: 'A limit on total retries, usually as a percentage of requests.',
    labs: ['api-gateway'],
  },
  {
    term: 'rolling update',
    text: 'Replacing instances a few at a time, with limits on extra (surge) and unavailable instances.',
    labs: ['deployment-controller'],
  },
  {
    term: 'shaping',
    text:
      'Delaying packets to enforce a rate. ' +
      'Shaping just below the link rate moves the queue to a device that you control.',
    labs: ['traffic-shaper'],
  },
  {
    term: 'SPRT',
    text: 'Sequential probability ratio test: it adds up evidence until one of two bounds is reached.',
    labs: ['deployment-controller'],
  },
  {
    term: 'two choices',
    text:
      'Power of two choices: a load balancing policy that samples two random backends ' +
      'and selects the less loaded one.',
    labs: ['api-gateway'],
  },
] as const
