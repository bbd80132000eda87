import { createHash } from 'node:crypto'

/** Returns a stream of uniform numbers in [0, 1) that depends only on its name, and shares no code with the simulator. */
export function createUniform(name: string): () => number {
  let count = 0
  return () => {
    count += 1
    return createHash('sha256').update(`${name} ${count}`).digest().readUInt32BE() / 0x1_0000_0000
  }
}
