import type { Config } from '../config.ts'
import { readEnvoyLimits } from './envoy.ts'
import { readKongLimits } from './kong.ts'
import { readLibraryLimits } from './libraries.ts'
import { readNginxLimits } from './nginx.ts'
import type { LimitEntry } from './sets.ts'

const F5_ANNOTATION = /^[^#\n]{0,200}\bnginx\.org\/limit-req-rate\b/m

const nameUnsupported = ({ text }: Config): readonly LimitEntry[] =>
  F5_ANNOTATION.test(text)
    ? [
        {
          failed:
            'nginx.org/limit-req-rate belongs to F5’s NGINX Ingress Controller, which is not supported. ' +
            'Import the limit_req_zone and limit_req lines that it generates.',
        },
      ]
    : []

/** Reads all rate limits in any supported format, and the sets that apply together. An unreadable one is an error. */
export const readRateLimits = (config: Config): readonly LimitEntry[] =>
  [readNginxLimits, readKongLimits, readEnvoyLimits, readLibraryLimits, nameUnsupported].flatMap((read) => read(config))
