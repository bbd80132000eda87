interface HasSvg {
  readonly svg: string
}

/** A drawing as the site serves it. A number is the index of an earlier drawing with the same SVG. */
type Published<Drawing extends HasSvg> = Omit<Drawing, 'svg'> & { readonly svg: string | number }

/** Gives each drawing its SVG, which `src/tooling/drawings.mjs` publishes only once. */
export function restoreRepeatedSvgs<Drawing extends HasSvg>(
  drawings: readonly Published<Drawing>[],
): readonly Drawing[] {
  return drawings.map(
    (drawing) =>
      (typeof drawing.svg === 'number' ? { ...drawing, svg: drawings[drawing.svg]!.svg } : drawing) as Drawing,
  )
}
