import type { Millis } from '../base/units.ts'
import type { Caption } from '../contract/caption.ts'
import { CaptionPacer, type DatedCaption } from '../explain/caption-pacer.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import type { Frame, Request } from './protocol.ts'

type Place = Pick<AnySimulation, 'acted' | 'now' | 'number'>

/** Chooses each frame's caption. Playback paces it, a pause keeps it, and any other move shows that of its position. */
export class ShownCaption {
  #pacer: CaptionPacer | undefined
  #place: Place = { acted: 0, now: 0, number: 0 }

  /** The time of a caption that the run has moved on from. */
  get heldAt(): Millis | undefined {
    const time = this.#pacer?.shown.time ?? Infinity
    return time < this.#place.now ? time : undefined
  }

  /** Shows an earlier caption here, as the sender of a link saw it. */
  hold(earlier: DatedCaption, { acted, now, number }: Place): void {
    this.#pacer = new CaptionPacer(earlier)
    this.#place = { acted, now, number }
  }

  /** `hasStopped` means that the run paused itself, so its caption must tell why. */
  update(
    caption: Caption,
    { acted, now, number }: Place,
    request: Request,
    hasStopped: boolean,
  ): Pick<Frame, 'caption' | 'captionAt'> {
    const before = this.#place
    const live = { caption, time: now }
    const isPlayback =
      request.kind === 'go' &&
      now >= before.now &&
      (request.holdsCaption ?? (!request.jump && request.to.event === Infinity))
    const hasMoved = now !== before.now || number !== before.number
    this.#place = { acted, now, number }
    if (!this.#pacer || hasStopped) this.#pacer = new CaptionPacer(live)
    else if (request.kind === 'act' || (isPlayback && acted !== before.acted)) this.#pacer.act(live)
    // A run that cannot keep up covers less than was asked, but the reader has had all of that time.
    else if (isPlayback) this.#pacer.play(live, (request.to.time - before.now) / (request.speed ?? 1))
    else if (hasMoved) this.#pacer = new CaptionPacer(live)
    const captionAt = this.heldAt
    return captionAt === undefined ? { caption } : { caption: this.#pacer.shown.caption, captionAt }
  }
}
