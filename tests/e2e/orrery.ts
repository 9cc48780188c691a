/** The interface that the specs use, whether Orrery runs on the desktop or in a browser. */

import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Page, ViewportSize } from '@playwright/test'
import { adoptDataFolder } from '../support/adopt-data-folder.ts'

/** The root folder of the repository. */
export const e2eRepositoryRoot = path.resolve(fileURLToPath(new URL('../..', import.meta.url)))

export interface StartOptions {
  /** Variables to add to the app's environment. */
  readonly env?: Readonly<Record<string, string>>
  /** The folder that Orrery is installed in. The default is the repository. */
  readonly root?: string
}

/** The size, the media features, and the listeners that a page has before it loads. */
export type PageOptions = NonNullable<Parameters<Page['emulateMedia']>[0]> & {
  readonly viewport?: ViewportSize
  /** Adds listeners or scripts that must see the page load. */
  readonly beforeLoad?: (page: Page) => unknown
}

export async function preparePage(page: Page, options: PageOptions): Promise<void> {
  const { viewport, beforeLoad, ...media } = options
  if (viewport) await page.setViewportSize(viewport)
  await page.emulateMedia(media)
  await beforeLoad?.(page)
}

/** An Orrery instance with a temporary data folder that survives restarts. */
export abstract class OrreryTestApp {
  /** A temporary folder for the test's files. It contains the data folder. */
  readonly folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-e2e-'))
  readonly dataFolder = path.join(this.folder, 'data')
  /** If true, the code that a test puts into the data folder counts as the user's own. */
  adoptsDataFolder = true
  readonly #outgoingFile = path.join(this.folder, 'outgoing.txt')

  /**
   * Loads the UI at an address such as `#retry?variant=naive`, and starts the app first if it is
   * not running. A running app loads the UI again in the same page.
   */
  abstract open(address?: string, options?: StartOptions & PageOptions): Promise<Page>

  /** Closes the UI and waits for the app to exit. */
  abstract quit(): Promise<void>

  /**
   * Writes preferences that open labs in Explore with the lesson beside it, merged with
   * `overrides`. Call this before `open`.
   */
  preferExplore(overrides: object = {}): void {
    this.writePreferences({ opensInExplore: true, lessonInExplore: true, ...overrides })
  }

  writePreferences(preferences: object): void {
    mkdirSync(this.dataFolder, { recursive: true })
    writeFileSync(path.join(this.dataFolder, 'preferences.json'), JSON.stringify(preferences))
  }

  /** Returns the main process's attempts to connect to hosts other than this machine. */
  outgoing(): string[] {
    if (!existsSync(this.#outgoingFile)) return []
    return readFileSync(this.#outgoingFile, 'utf8').trim().split('\n')
  }

  /** Ends the app and deletes its folder. */
  async remove(): Promise<void> {
    await this.quit()
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 })
  }

  protected prepareDataFolder(): void {
    if (this.adoptsDataFolder) adoptDataFolder(this.dataFolder)
  }

  /** Also prepares the data folder, because every start needs an environment. */
  protected createEnvironment({ env }: StartOptions): Record<string, string> {
    this.prepareDataFolder()
    return {
      ...(process.env as Record<string, string>),
      ORRERY_OUTGOING: this.#outgoingFile,
      // The default settings would make the one test of `npm test` take 40% longer.
      ORRERY_COLD: process.env.ORRERY_SUITE === 'quick' ? '1' : '',
      ...env,
    }
  }
}
