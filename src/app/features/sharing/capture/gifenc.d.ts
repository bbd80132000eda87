/** The part of gifenc that the page uses. The package has no types. */
declare module 'gifenc' {
  export type Palette = readonly (readonly number[])[]
  interface FrameOptions {
    readonly palette?: Palette
    readonly delay: number
    readonly transparent: boolean
    readonly transparentIndex: number
    readonly dispose: number
  }
  export function GIFEncoder(): {
    writeFrame(indexes: Uint8Array, width: number, height: number, options: FrameOptions): void
    finish(): void
    bytes(): Uint8Array<ArrayBuffer>
  }
  export function quantize(rgba: Uint8Array, maxColors: number): Palette
  export function nearestColorIndex(palette: Palette, rgb: readonly number[]): number
}
