interface MapConstructor {
  /** Narrows the standard declaration of `Map.groupBy`, whose type does not say that a group is never empty. */
  groupBy<Key, Item>(items: Iterable<Item>, keyOf: (item: Item, index: number) => Key): Map<Key, [Item, ...Item[]]>
}
