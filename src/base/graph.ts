/** Returns the nodes that can be reached from `starts`, including them, nearest first. */
export function searchBreadthFirst<Node>(
  starts: Iterable<Node>,
  successorsOf: (node: Node) => Iterable<Node>,
): ReadonlySet<Node> {
  const reached = new Set(starts)
  // A Set's iterator also visits the nodes that are added on the way.
  for (const node of reached) for (const next of successorsOf(node)) reached.add(next)
  return reached
}
