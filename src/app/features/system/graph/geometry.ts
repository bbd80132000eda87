import type { Size } from '../../../diagram/fit.ts'

/** `compact` omits the labels of healthy calls and most figures, so that large systems stay legible. */
export type Density = 'detailed' | 'compact'

/** A rectangle, positioned by its centre. */
export interface Box extends Size {
  readonly x: number
  readonly y: number
}

/** The geometry of a graph. Nodes and edges are keyed by scope. */
export interface GraphLayout extends Size {
  readonly density: Density
  /** Arrows run straight, behind the services in their way. */
  readonly isGrid?: true
  readonly viewBox: string
  readonly nodes: ReadonlyMap<string, Box>
  readonly edges: ReadonlyMap<string, { readonly path: string; readonly label: Box }>
}

/** Everything that affects the layout. The first node stands for the clients. */
export interface Topology {
  readonly nodes: readonly (readonly [scope: string, titleLength: number])[]
  readonly edges: readonly (readonly [key: string, from: number, to: number, hasBreaker: boolean, noteLength: number])[]
}
