/** Records a page as a GIF with FFmpeg. A fake clock makes the frames even on any machine. */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Locator, Page } from '@playwright/test'

const frameMs = 100

export class AnimationRecorder {
  readonly #page: Page
  readonly #folder: string
  #frameCount = 0

  /** The page must have loaded after `page.clock.install()`. The frames are kept in `folder`. */
  constructor(page: Page, folder: string) {
    this.#page = page
    this.#folder = folder
  }

  async stopClock(): Promise<void> {
    await this.#page.clock.pauseAt(Date.now() + 10_000)
    // Monaco times each key press, but the fake clock stores no measurements.
    await this.#page.evaluate('void (performance.getEntriesByName = () => [{ duration: 0 }])')
  }

  /** Advances the clock without recording, slowly enough for the backend to answer. */
  async skip(durationMs: number): Promise<void> {
    for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += frameMs) {
      await this.#page.clock.runFor(frameMs)
      await this.#page.waitForTimeout(500)
    }
  }

  /** Shows the current frame for the given time. */
  async hold(durationMs: number): Promise<void> {
    const image = await this.#page.screenshot({ animations: 'disabled' })
    for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += frameMs)
      writeFileSync(path.join(this.#folder, `${this.#frameCount++}.png`), image)
  }

  /** Marks the target, because a screenshot has no pointer, and clicks it. */
  async click(target: Locator): Promise<void> {
    const mark = (outline: string) =>
      target.evaluate(({ style }, outline) => void Object.assign(style, { outline }), outline)
    await mark('4px solid orange')
    await this.hold(500)
    await mark('')
    // Waiting for a stable element would need the clock.
    await target.click({ force: true })
    await this.#page.mouse.move(0, 0)
  }

  /** Advances the clock without recording until the target appears. */
  async skipTo(target: Locator): Promise<void> {
    while (!(await target.isVisible())) await this.skip(frameMs)
  }

  save(file: string): void {
    const input = ['-framerate', String(1_000 / frameMs), '-i', path.join(this.#folder, '%d.png')]
    const palette = 'split[a][b];[a]palettegen[p];[b][p]paletteuse=dither=none'
    execFileSync('ffmpeg', ['-loglevel', 'error', '-y', ...input, '-vf', palette, file])
  }
}
