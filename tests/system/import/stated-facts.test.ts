import { describe, expect, test } from 'vitest'
import { inferStores } from '../../../src/system/format/kinds.ts'
import { parseSystem } from '../../../src/system/format/parse.ts'
import { imported, importTopology } from './imported.ts'

/** A Deployment, with a Service unless `exposed` is false. `container` adds keys to its container. */
const workload = (name: string, container = 'image: shop', exposed = true): string => `---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec: { template: { metadata: { labels: { app: ${name} } }, spec: { containers: [{ name: ${name}, ${container} }] } } }
${exposed ? `---\napiVersion: v1\nkind: Service\nmetadata: { name: ${name} }\nspec: { selector: { app: ${name} } }\n` : ''}`

describe('which services hold state', () => {
  test.each([
    ['kafka-1: {}', 'broker'],
    ['events_nats: {}', 'broker'],
    ['minio-2: {}', 'database'],
    ['redis-cart: {}', 'cache'],
    ['orders-to-kafka: {}', undefined],
    ['kafka-consumer: {}', undefined],
    ['kafka: { kind: service }', undefined],
    ['bus: { kind: broker }', 'broker'],
  ])('%s is a store of kind %s', (service, kind) => {
    const { spec } = parseSystem(`traffic: { to: web, rate: 1 }\nservices: { web: {}, ${service} }`)
    expect(inferStores(spec!)).toEqual([undefined, kind])
  })

  test('the image decides where the name does not', async () => {
    const compose = await imported(
      importTopology(`services:
  web: { build: ., ports: ["80:80"], depends_on: [db, jobs, bus, orders-to-kafka] }
  db: { image: postgres }
  jobs: { image: valkey/valkey }
  bus: { image: "nats:2" }
  orders-to-kafka: { build: . }`),
    )
    expect(inferStores(compose.spec)).toEqual([undefined, 'database', 'cache', 'broker', undefined])
    const cluster = await imported(importTopology(workload('web') + workload('files', 'image: minio/minio')))
    expect(inferStores(cluster.spec)).toEqual([undefined, 'database'])
  })
})

describe('the platform', () => {
  const compose = 'services:\n  web: { build: . }'

  test('is that of the files, and a merge keeps Kubernetes', async () => {
    const first = await imported(importTopology(compose))
    const second = await imported(importTopology(workload('web'), first.text))
    const third = await imported(importTopology(compose, second.text))
    const diagram = await imported(importTopology('flowchart LR\n  web --> db'))
    const platforms = [first, second, third, diagram].map(({ spec }) => spec.platform)
    expect(platforms).toEqual(['compose', 'kubernetes', 'kubernetes', undefined])
  })

  test.each([
    ['"8080:80"', 8080],
    ['"127.0.0.1:81:80/tcp"', 81],
    ['{ target: 80, published: "82" }', 82],
    ['"80"', undefined],
    ['"8000-8010:80"', undefined],
    ['"127.0.0.1::80"', undefined],
  ])('the published port %s fixes the host port %s', async (port, hostPort) => {
    const { service } = await imported(importTopology(`services:\n  web: { build: ., ports: [${port}] }`))
    expect(service('web').hostPort).toBe(hostPort)
  })
})
