/** Erlang B (1917): the blocking probability for `servers` at offered `load`, by the numerically stable recursion. */
export function erlangB(servers: number, load: number): number {
  let blocking = 1
  for (let n = 1; n <= servers; n += 1) blocking = (load * blocking) / (n + load * blocking)
  return blocking
}
