// Connects the page's stores to a simulation of the builder.
import { connectSimulation } from '../../../../../src/app/state/run/simulation-connection.ts'
import { useSession } from '../../../../../src/app/state/session/session.ts'
import { Session } from '../../../../../src/worker/session.ts'
import { system as builder } from '../../../../system/shop.ts'

const frames: ((wall: number) => void)[] = []

connectSimulation(
  () => {
    const session = new Session([builder], () => 0)
    return {
      send: async (command, detail) => session.handle({ ...command, id: 0, ...(detail && { detail }) }),
      run: () => Promise.reject(new Error('no jobs here')),
      close: () => undefined,
    }
  },
  (call) => void frames.push(call),
)

/** Performs the user's steps in turn, and lets the paused simulation respond to each. */
export async function perform(...steps: readonly (() => unknown)[]): Promise<void> {
  for (const step of steps) {
    step()
    for (let turn = 0; turn < 6; turn += 1) {
      useSession.setState({ playing: false })
      for (const call of frames.splice(0)) call(0)
      await new Promise((resolve) => setImmediate(resolve))
    }
  }
}
