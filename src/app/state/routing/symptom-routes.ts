/** Symptom titles by route under `#/why/`. The rest of each symptom is loaded lazily. */
export const symptomTitles = {
  'slow-service': 'One slow service stops all the others',
  retries: 'Retries keep us down after an outage',
  'pods-restart': 'Pods restart when the database is slow',
  autoscaler: 'Our autoscaler keeps flapping',
  'job-twice': 'Two workers did the same job',
  'cache-expires': 'A cache key expires, the database dies',
  bursts: 'Bursts slip past our rate limit',
  'one-customer': 'One customer slows everybody down',
  'queue-grows': 'The queue grows, nobody slows down',
  'healthy-dead': 'Healthy nodes are declared dead',
  'two-leaders': 'Two leaders after a network split',
  'bad-release': 'A bad release reached every user',
} as const

export type SymptomKey = keyof typeof symptomTitles

export const symptomKeys = Object.keys(symptomTitles) as readonly SymptomKey[]
