// @vitest-environment happy-dom
// @vitest-environment-options { "settings": { "device": { "prefersReducedMotion": "reduce" } } }
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { PlaybackSpeedContext } from '../../src/view/motion.ts'
import { type Message, Messages } from '../../src/view/scene/Messages.tsx'

test('with reduced motion, one message rests on each direction of a link', () => {
  const messages: Message[] = [
    { key: 1, from: [0, 0], to: [100, 0], sentAt: 0 },
    { key: 2, from: [0, 0], to: [100, 0], sentAt: 50 },
    { key: 3, from: [100, 0], to: [0, 0], sentAt: 50 },
  ]
  const markup = renderToStaticMarkup(
    <PlaybackSpeedContext value={1}>
      <Messages messages={messages} now={100} speed={1} />
    </PlaybackSpeedContext>,
  )
  expect(markup.match(/class="sign"/g)).toHaveLength(2)
})
