import { type ComponentType, lazy, Suspense, useContext } from 'react'
import { PlaybackSpeedContext } from '../motion.ts'
import { usePictureControls } from '../touch/controls.ts'
import { Messages } from './Messages.tsx'
import type { PressableMessagesProps } from './PausedMessages.tsx'

/** A playing run needs no buttons. If they cannot be downloaded, the picture keeps its plain messages. */
const PausedMessages = lazy<ComponentType<PressableMessagesProps>>(() =>
  import('./PausedMessages.tsx').catch(() => ({ default: Messages })),
)

/** Draws messages as `Messages` does. In a paused run that offers the acts, each is a button that opens its card. */
export function PressableMessages(props: PressableMessagesProps) {
  const isPaused = useContext(PlaybackSpeedContext) === 0
  const isOffered = usePictureControls().action({ act: 'dropMessage', label: 'Drop' }) !== undefined
  const plain = <Messages {...props} />
  if (!isPaused || !isOffered) return plain
  return (
    <Suspense fallback={plain}>
      <PausedMessages {...props} />
    </Suspense>
  )
}
