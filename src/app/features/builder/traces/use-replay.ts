import { useCallback, useEffect, useRef, useState } from 'react'
import type { Command, Frame } from '../../../../worker/protocol.ts'
import { sendCommand } from '../../../state/run/simulation-connection.ts'
import { isSeeking, useSession } from '../../../state/session/session.ts'

/** Time between requests during playback while a result is unfinished, in milliseconds. */
const RETRY_INTERVAL = 1000

const queryOf = (message: object): string => ('query' in message ? JSON.stringify(message.query) : '')

/** Identifies the run and, while it is paused, the position. It is undefined during a long seek. */
function selectRunKey({ frame, playing }: ReturnType<typeof useSession.getState>): string | undefined {
  if (!frame || isSeeking(frame)) return undefined
  const { acts, params, seed } = frame.scenario
  const lastAct = acts.at(-1)
  return JSON.stringify([seed, acts.length, lastAct, playing || [frame.position.event, frame.end.event, params]])
}

/**
 * Sends a command and returns the field of the frame that responds to it. The command is repeated when the run changes
 * or pauses, and during playback until `isFinal` holds, so that a result does not move while the user reads it.
 */
export function useReplay<Field extends 'requests' | 'trace'>(
  command: Command,
  field: Field,
  isFinal: (result: NonNullable<Frame[Field]>) => boolean,
): readonly [result: Frame[Field] | undefined, refresh: () => void] {
  const [result, setResult] = useState<Frame[Field]>()
  const runKey = useSession(selectRunKey)
  const playing = useSession((state) => state.playing)
  const pending = useRef<'none' | 'sent' | 'stale'>('none')
  const refresh = useCallback((): void => {
    if (pending.current !== 'none') {
      pending.current = 'stale'
      return
    }
    pending.current = 'sent'
    void sendCommand(command).then(() => {
      const isStale = pending.current === 'stale'
      pending.current = 'none'
      if (isStale) refresh()
    })
  }, [command])
  // A command that interrupts another resolves with the other's frame, so results are read from every frame.
  useEffect(
    () =>
      useSession.subscribe(({ frame }, before) => {
        const next = frame === before.frame ? undefined : frame?.[field]
        if (next && queryOf(next) === queryOf(command)) setResult(next)
      }),
    [command, field],
  )
  useEffect(() => {
    if (runKey !== undefined) refresh()
  }, [runKey, refresh])
  const isUnfinished = playing && !(result && isFinal(result))
  useEffect(() => {
    if (!isUnfinished) return undefined
    const timer = setInterval(() => pending.current === 'none' && refresh(), RETRY_INTERVAL)
    return () => clearInterval(timer)
  }, [isUnfinished, refresh])
  return [result, refresh]
}
