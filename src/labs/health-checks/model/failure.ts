/** What can keep a dependency from responding. `busy` means that the call waited behind others. */
type DependencyReason = 'down' | 'unreachable' | 'slow' | 'busy'
/** What can make a pod fail. `lost` and `flaky` affect only its probes and its API check. */
type PodReason = 'hung' | 'leaking' | 'gray' | 'crashed' | 'starting' | 'overloaded' | 'lost' | 'flaky'

/** Why a check, probe or request failed, as recorded when the model decided it. */
export type Failure =
  | { readonly reason: PodReason; readonly host: number }
  | { readonly reason: DependencyReason; readonly host: number; readonly dependency: number }
