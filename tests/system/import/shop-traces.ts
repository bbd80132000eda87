interface Service {
  readonly name: string
  readonly calls: readonly Service[]
}

/** A service with a database of its own. */
const stateful = (name: string, ...calls: Service[]): Service => ({
  name,
  calls: [{ name: `${name}-db`, calls: [] }, ...calls],
})
const leaf = (name: string): Service => ({ name, calls: [] })

/** What the two operations of `web` call. With it, they are 25 services. */
const operations = {
  'GET /products': [
    leaf('ads'),
    stateful('catalog', stateful('prices'), leaf('images')),
    stateful('reviews'),
    stateful('search'),
  ],
  'POST /checkout': [
    stateful('cart'),
    stateful('orders', stateful('payments', leaf('fraud')), stateful('stock'), stateful('shipping', leaf('rates'))),
    stateful('users'),
  ],
}

const MICROS_BETWEEN_REQUESTS = 500_000

/** Returns one Zipkin file for each request to a shop. Two in three requests list products. */
export function traceShop(requests: number): readonly { readonly name: string; readonly text: string }[] {
  return Array.from({ length: requests }, (_, request) => {
    const traceId = (request + 1).toString(16).padStart(16, '0')
    const spans: object[] = []
    let count = 0
    /** Adds the spans of a request to a service, and returns the time at which it ends. */
    function visit({ calls, name }: Service, operation: string, timestamp: number, parentId?: string): number {
      count += 1
      const id = count.toString(16).padStart(16, '0')
      const worked = timestamp + 3000 + ((request * 7 + count * 13) % 20) * 200
      const end = calls.reduce((start, callee) => visit(callee, 'handle', start, id), worked)
      spans.push({
        traceId,
        id,
        parentId,
        kind: 'SERVER',
        name: operation,
        timestamp,
        duration: end - timestamp,
        localEndpoint: { serviceName: name },
      })
      return end
    }
    const operation = request % 3 === 0 ? 'POST /checkout' : 'GET /products'
    visit({ name: 'web', calls: operations[operation] }, operation, 1.7e15 + request * MICROS_BETWEEN_REQUESTS)
    return { name: `shop-${request}.json`, text: JSON.stringify(spans) }
  })
}
