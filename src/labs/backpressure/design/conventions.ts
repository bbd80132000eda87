import type { Conventions, InformalArrow } from '../../../design/conventions.ts'
import type { Words } from '../../../design/words.ts'

const LEVELS = ['Accepting', 'Pressuring', 'Rejecting']

/** Returns the comparison of the queue depth that a label describes. `rises` is the direction if the label has none. */
function depthGuard({ comparison, count, percent, text }: Words, rises: boolean | undefined): string | undefined {
  if (/cpu|memory|latency|error|\brate\b|\blag\b/.test(text)) return undefined
  const isFalling = /drain|\blow\b|not full|space|room|empty|recover|reliev|resume|catch|caught|clear|decreas/.test(
    text,
  )
  const isRising = /\bhigh|full|exceed|above|\bover|reach|fill|\bmax|capacity|increas|grow/.test(text)
  const goesUp = comparison ? comparison[0] === '>' : isFalling ? false : isRising ? true : rises
  if (goesUp === undefined) return undefined
  const isCapacity = /full|\bmax|capacity|space|room|limit/.test(text) && !/mark|\bhigh|\blow\b/.test(text)
  const isMark = /\bhigh|hwm/.test(text) ? 'high mark' : /\blow\b|lwm/.test(text) ? 'low mark' : undefined
  const named = isCapacity ? 'capacity' : /empty/.test(text) ? '1' : (isMark ?? (goesUp ? 'high mark' : 'low mark'))
  if (!(comparison || isFalling || isRising || count || percent || text === '')) return undefined
  const bound = percent ? `${percent} * capacity` : (count ?? named)
  // A queue never exceeds its capacity, so a label that says so means that it is full.
  const isOverflow = comparison === '>' && (bound === 'capacity' || percent === '100%')
  return `size ${isOverflow ? '>=' : (comparison ?? (goesUp ? '>=' : '<'))} ${bound}`
}

function transition({ from = '', isLoop, to = '', words }: InformalArrow): readonly string[] | undefined {
  if (isLoop || words.isManual) return []
  if (words.duration && !words.comparison) return [`after ${words.duration}`]
  const source = LEVELS.indexOf(from)
  const target = LEVELS.indexOf(to)
  const guard = depthGuard(words, source < 0 || target < 0 ? undefined : target > source)
  return guard === undefined ? undefined : [`[${guard}]`]
}

/** How people draw backpressure. */
export const conventions: Conventions = {
  states: {
    Rejecting: {
      names: /reject|dropping|shedding|^(?:queue |buffer )?(?:full|red|critical|blocked|paused|overloaded|saturated)$/,
      rule: 'item / red',
    },
    Pressuring: {
      names: /(?<!no )pressur|throttl|slow|^(?:yellow|warning|congested|degraded)$/,
      rule: 'item / yellow',
    },
    Accepting: { names: /accept|normal|flowing|^(?:green|healthy|running|open)$/ },
  },
  transition,
  graphs: [
    [
      ['Accepting', 'Pressuring'],
      ['Pressuring', 'Rejecting'],
      ['Pressuring', 'Accepting'],
    ],
  ],
  condition(words) {
    const guard = depthGuard(words, undefined)
    return guard === undefined ? undefined : { guard }
  },
  decisions: {
    red: /reject|\bdrop|block|\bshed|pause|\bstop|\b(?:429|503)|\bred\b/,
    yellow: /slow|throttl|delay|back ?pressure|yellow/,
    green: /accept|enqueue|\badd\b|green|normal|continue|resume/,
  },
}
