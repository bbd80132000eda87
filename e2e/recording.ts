import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { chromium, type Page } from '@playwright/test'
import { installedBrowser } from '../src/tooling/browser.mjs'
import { startPrivateServer } from './site.ts'

// Records the README's animation from the built site. The script drives the page's clock, so a slow machine drops no frames.

const OUTPUT = 'docs/recording.gif'
/** Milliseconds per frame, which is the most that the page plays in one animation frame. */
const FRAME = 100
/** Ends a scene whose state never appears. */
const MAX_SCENE_FRAMES = 200
const DRAG_FRAMES = 6

declare global {
  interface Window {
    /** Advances the page's clock, runs one animation frame and waits for the worker's response. */
    advance: (millis: number) => Promise<void>
  }
}

function installClock(): void {
  const realFrame = requestAnimationFrame.bind(window)
  const callbacks = new Map<number, FrameRequestCallback>()
  const pending = new Set<number>()
  const placed = new Set<Animation>()
  let now = 0
  let lastId = 0
  performance.now = () => now
  window.cancelAnimationFrame = (id) => void callbacks.delete(id)
  window.requestAnimationFrame = (callback) => {
    lastId += 1
    callbacks.set(lastId, callback)
    return lastId
  }
  window.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options)
      this.addEventListener('message', ({ data }) => data.begun || pending.delete(data.id))
    }
    override postMessage(message: { readonly request?: { readonly id: number } }): void {
      if (message.request) pending.add(message.request.id)
      super.postMessage(message)
    }
  }
  // The page places each marker by setting its start time. Holding it there keeps it on the page's clock.
  Object.defineProperty(Animation.prototype, 'startTime', {
    get: () => null,
    set(this: Animation, start: number) {
      this.pause()
      this.currentTime = Number(document.timeline.currentTime) - start
      placed.add(this)
    },
  })
  window.advance = async (millis) => {
    now += millis
    placed.clear()
    for (const [id, callback] of [...callbacks]) if (callbacks.delete(id)) callback(now)
    do await new Promise(realFrame)
    while (pending.size > 0)
    for (const animation of document.getAnimations()) {
      if (placed.has(animation)) continue
      const time = (animation.playState === 'paused' ? Number(animation.currentTime) : 0) + millis
      animation.pause()
      if (time >= Number(animation.effect?.getComputedTiming().endTime)) animation.finish()
      else animation.currentTime = time
    }
  }
}

/** Raises the connection errors and lowers them again. Returns the paths of the frames. */
async function record(page: Page, folder: string): Promise<readonly string[]> {
  const frames: string[] = []
  const advance = (millis: number) => page.evaluate((step) => window.advance(step), millis)
  const film = async (count: number, speed = 1): Promise<void> => {
    for (let frame = 0; frame < count; frame += 1) {
      for (let step = 0; step < speed; step += 1) await advance(FRAME)
      const path = join(folder, `${frames.length}.png`)
      frames.push(path)
      await page.screenshot({ path })
    }
  }
  const filmUntil = async (state: string, speed = 1): Promise<void> => {
    for (let frame = 0; !(await page.locator(`.d-current[data-state="${state}"]`).isVisible()); frame += 1) {
      if (frame === MAX_SCENE_FRAMES) throw new Error(`The breaker never reached the state ${state}.`)
      await film(1, speed)
    }
  }
  const dragErrors = async (from: number, to: number): Promise<void> => {
    const track = (await page.locator('[data-param="connectionErrors"]').getByRole('slider').boundingBox())!
    for (let frame = 0; frame <= DRAG_FRAMES; frame += 1) {
      const share = from + ((to - from) * frame) / DRAG_FRAMES
      await page.mouse.move(track.x + track.width * share, track.y + track.height / 2)
      if (frame === 0) await page.mouse.down()
      // The change takes an animation frame of its own.
      await advance(0)
      await film(1)
    }
    await page.mouse.up()
    await page.mouse.move(0, 0)
  }
  await page.waitForFunction(
    () => {
      void window.advance(0)
      return document.querySelector('.d-drawing')
    },
    undefined,
    { polling: 200 },
  )
  await film(12)
  await dragErrors(0.01, 0.9)
  await filmUntil('open')
  await film(20)
  await dragErrors(0.9, 0.01)
  await filmUntil('closed', 2)
  await film(18)
  return frames
}

const magick = ['magick', 'convert'].find((name) => spawnSync(name, ['-version']).status === 0)
if (!magick) throw new Error('The recording needs ImageMagick. Install it, and run this command again.')
const folder = mkdtempSync(join(tmpdir(), 'setpoint-recording-'))
const server = await startPrivateServer()
const executablePath = installedBrowser()
const browser = await chromium.launch({ ...(executablePath && { executablePath }), args: ['--disable-lcd-text'] })
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 740 }, serviceWorkers: 'block' })
  await page.addInitScript(installClock)
  await page.goto(`${server.resolvedUrls?.local[0]}#/circuit-breaker/play`)
  const frames = await record(page, folder)
  // With one palette and no dithering, each frame stores only the pixels that changed.
  const palette = join(folder, 'palette.png')
  execFileSync(magick, [
    ...frames.filter((_, index) => index % 8 === 0),
    '-append',
    '+dither',
    '-colors',
    '200',
    '-unique-colors',
    palette,
  ])
  execFileSync(magick, [
    '-delay',
    String(FRAME / 10),
    ...frames,
    '+dither',
    '-remap',
    palette,
    '-layers',
    'OptimizeTransparency',
    OUTPUT,
  ])
  console.log(`Wrote ${OUTPUT}: ${frames.length} frames, ${Math.round(statSync(OUTPUT).size / 1000)} kB.`)
} finally {
  await browser.close()
  await server.close()
  rmSync(folder, { recursive: true })
}
