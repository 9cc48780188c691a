/**
 * Playwright fixtures that give each test its own app and monitor it for errors and outgoing
 * network traffic.
 *
 * Import `test`, or `desktopTest` or `browserTest` if the test needs one of those hosts. Their
 * fixture `orrery` starts the app with an empty data folder, as in `const page = await
 * orrery.open('#retry')`. `desktop.spec.ts` shows how to operate menus and dialogs. That does not
 * work in a packaged app, whose fuses disable the inspector of the main process. To run a spec in
 * one:
 *
 *   ORRERY_PACKAGED_APP=dist/linux-unpacked/orrery npx playwright test shell
 */
import { mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { test as base, expect, type TestType } from '@playwright/test'
import { BlockingProxy } from './blocking-proxy.ts'
import { chromiumFlags, findBrowser } from './browser.ts'
import { DesktopTestApp } from './desktop-app.ts'
import { type Display, openDisplay } from './display.ts'
import { missingDesktopReason } from './electron.ts'
import type { OrreryTestApp } from './orrery.ts'
import { PageViolationMonitor } from './page-monitor.ts'
import { WebTestApp } from './web-app.ts'

interface TestFixtures {
  watch: PageViolationMonitor
  /** Lists the errors and the outgoing traffic of an app since the test began. */
  listViolations: (app: OrreryTestApp) => string[]
}
interface WorkerFixtures {
  deadEnd: { url: string; requests: readonly string[] }
  /** The display is opened on first use, because the tests in Chromium need none. */
  getDisplay: () => Promise<Display>
  /** The tests of one worker share V8's compiled code, as the starts of an installed app do. */
  codeCacheFolder: string
}

const monitoredTest = base.extend<TestFixtures, WorkerFixtures>({
  deadEnd: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads dependencies here.
    async ({}, use) => {
      const deadEnd = new BlockingProxy()
      await use({ url: await deadEnd.open(), requests: deadEnd.requests })
      deadEnd.close()
    },
    { scope: 'worker' },
  ],
  getDisplay: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads dependencies here.
    async ({}, use) => {
      let display: Promise<Display> | undefined
      await use(() => {
        display ??= openDisplay()
        return display
      })
      await (await display)?.close()
    },
    { scope: 'worker' },
  ],
  codeCacheFolder: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads dependencies here.
    async ({}, use) => {
      const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-code-cache-'))
      await use(folder)
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
    },
    { scope: 'worker' },
  ],
  launchOptions: [
    async ({ deadEnd }, use) => {
      const { executablePath, environment } = await findBrowser()
      await use({
        executablePath,
        args: [...chromiumFlags],
        env: { ...(process.env as Record<string, string>), ...environment },
        proxy: { server: deadEnd.url, bypass: '127.0.0.1' },
      })
    },
    { scope: 'worker' },
  ],
  // biome-ignore lint/correctness/noEmptyPattern: Playwright reads dependencies here.
  watch: ({}, use) => use(new PageViolationMonitor()),
  listViolations: async ({ watch, deadEnd }, use) => {
    const before = deadEnd.requests.length
    await use((app) => [...watch.seen, ...deadEnd.requests.slice(before), ...app.outgoing()])
  },
})

/** Runs a test in Chromium against the web server. */
export const browserTest = monitoredTest.extend<{ orrery: WebTestApp }>({
  orrery: async ({ context, watch, listViolations }, use) => {
    await watch.follow(context)
    const orrery = new WebTestApp(() => context)
    await use(orrery)
    const violations = listViolations(orrery)
    await orrery.remove()
    expect(violations).toEqual([])
  },
})

/** Runs a test in the desktop app, or skips it if that is impossible. */
export const desktopTest = monitoredTest.extend<{ orrery: DesktopTestApp }>({
  orrery: async (
    {
      getDisplay,
      codeCacheFolder,
      deadEnd,
      watch,
      listViolations,
      viewport,
      colorScheme,
      locale,
      contextOptions,
    },
    use,
    testInfo,
  ) => {
    testInfo.skip(missingDesktopReason !== null, missingDesktopReason ?? '')
    const orrery = new DesktopTestApp({
      environment: { ...(await getDisplay()).environment, ORRERY_CODE_CACHE: codeCacheFolder },
      switches: [...chromiumFlags, `--proxy-server=${deadEnd.url}`],
      page: {
        colorScheme,
        reducedMotion: contextOptions.reducedMotion ?? null,
        ...(viewport && { viewport }),
      },
      locale: locale ?? 'en-US',
      monitor: (context) => watch.follow(context),
    })
    await use(orrery)
    const violations = listViolations(orrery)
    if (testInfo.status !== testInfo.expectedStatus)
      await testInfo.attach('output of the app', { body: orrery.output })
    await orrery.remove()
    expect(violations).toEqual([])
  },
})

/** These tests get their page from `orrery.open`, so Playwright's `page` is not available. */
type PortableTest = TestType<{ orrery: OrreryTestApp; watch: PageViolationMonitor }, object> &
  Pick<typeof monitoredTest, 'use'>

/** Runs a test in the desktop app, or in Chromium if that is impossible. */
export const test = (missingDesktopReason === null
  ? desktopTest
  : browserTest) as unknown as PortableTest

export { expect } from '@playwright/test'
