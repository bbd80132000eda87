import type { EndpointRules } from '../../../src/engines/health/endpoint.ts'

/** By default, liveness covers only the process, readiness adds critical dependencies, and unknown checks fail. */
export const endpointDefaults: EndpointRules = { live: 'own', ready: 'critical', unknown: 'fails' }
