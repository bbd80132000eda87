/** A load balancing algorithm, named as in the system format. */
export type Balancer = 'round-robin' | 'random' | 'least-connections' | 'two-choices' | 'peak-ewma'

/** Envoy's `lb_policy` and Istio's `loadBalancer.simple`. LEAST_REQUEST compares two random hosts. */
export const envoyBalancers: Readonly<Record<Balancer, string>> = {
  'round-robin': 'ROUND_ROBIN',
  random: 'RANDOM',
  'least-connections': 'LEAST_REQUEST',
  'two-choices': 'LEAST_REQUEST',
  'peak-ewma': 'LEAST_REQUEST',
}

/** NGINX's upstream directives. Round robin is the default and has none. */
export const nginxBalancers: Readonly<Record<Balancer, string | undefined>> = {
  'round-robin': undefined,
  random: 'random',
  'least-connections': 'least_conn',
  'two-choices': 'random two least_conn',
  'peak-ewma': 'random two least_conn',
}

/** Whether a proxy lacks the algorithm, so that its export uses two random choices instead. */
export const isApproximated = (balancer: Balancer, proxy: 'envoy' | 'nginx'): boolean =>
  balancer === 'peak-ewma' || (balancer === 'least-connections' && proxy === 'envoy')
