import { CodeError, type CodeSlot } from '../../contract/design/code-slot.ts'
import type { Sandbox } from './program.ts'

let sandbox: Sandbox | undefined

async function load(): Promise<void> {
  if (sandbox) return
  const { createSandbox } = await import('./program.ts')
  const created = await createSandbox()
  sandbox ??= created
}

/** Returns this thread's sandbox. Throws if `CodeSlot.load` has not finished. */
export function getSandbox(): Sandbox {
  if (!sandbox) throw new Error('The sandbox must be loaded before code runs.')
  return sandbox
}

/** Creates the part of a design slot that the worker and the checks use. It loads nothing until it is called. */
export const createCodeSlot = (className: string): CodeSlot => ({
  className,
  load,
  open(source, seed = 1) {
    const program = getSandbox().createProgram(className)
    program.load(source, seed)
    return program
  },
  async findSyntaxError(source) {
    const { transpile } = await import('./transpile.ts')
    try {
      transpile(source)
      return undefined
    } catch (error) {
      if (error instanceof CodeError) return error
      throw error
    }
  },
})
