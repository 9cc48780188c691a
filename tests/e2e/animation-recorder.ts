/** Joins screenshots of a page into a GIF with FFmpeg. */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Locator, Page } from '@playwright/test'

const frameMs = 500

export class AnimationRecorder {
  readonly #page: Page
  readonly #folder: string
  #frameCount = 0

  /** The frames are kept in `folder`. */
  constructor(page: Page, folder: string) {
    this.#page = page
    this.#folder = folder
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
    await target.scrollIntoViewIfNeeded()
    await mark('4px solid orange')
    await this.hold(500)
    await mark('')
    await target.click()
    await this.#page.mouse.move(0, 0)
  }

  save(file: string): void {
    const input = ['-framerate', String(1_000 / frameMs), '-i', path.join(this.#folder, '%d.png')]
    const palette = 'split[a][b];[a]palettegen[p];[b][p]paletteuse=dither=none'
    execFileSync('ffmpeg', ['-loglevel', 'error', '-y', ...input, '-vf', palette, file])
  }
}
