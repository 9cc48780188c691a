/**
 * Playwright fixtures that give each test an app and monitor it for errors and outgoing network
 * traffic. The fixture `orrery` has an empty data folder and the app's default settings, as in
 * `const page = await orrery.open('#retry')`. A test must pass with and without recorded runs.
 *
 * Import `test`, whose tests take turns in one running app. Each of the others starts its own app,
 * which costs about twice as much:
 *
 * - `isolatedTest` can change the environment, the locale, or the page's clock.
 * - `browserTest` runs in Chromium against the web server.
 * - `desktopTest` can operate menus and dialogs, as `desktop.spec.ts` shows. That does not work in
 *   a packaged app, whose fuses disable the inspector of the main process.
 *
 * To run a spec in a packaged app:
 *
 *   ORRERY_PACKAGED_APP=dist/linux-unpacked/orrery npx playwright test shell
 */
import { mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { test as base, expect, type TestInfo, type TestType } from '@playwright/test'
import { BlockingProxy } from './blocking-proxy.ts'
import { chromiumFlags, findBrowser } from './browser.ts'
import { DesktopTestApp } from './desktop-app.ts'
import { type Display, openDisplay } from './display.ts'
import { missingDesktopReason, packagedApp } from './electron.ts'
import type { OrreryTestApp, PageOptions } from './orrery.ts'
import { PageViolationMonitor } from './page-monitor.ts'
import { SharedTestApp } from './shared-app.ts'
import { WebTestApp } from './web-app.ts'

const defaultLocale = 'en-US'

interface TestFixtures {
  /** Playwright applies these options only to the pages that it creates itself. */
  pageOptions: PageOptions
  /** Lists the errors and the outgoing traffic of an app since the test began. */
  listViolations: (app: OrreryTestApp) => string[]
}
interface WorkerFixtures {
  watch: PageViolationMonitor
  deadEnd: { url: string; requests: readonly string[] }
  /** The display is opened on first use, because the tests in Chromium need none. */
  getDisplay: () => Promise<Display>
  /** The tests of one worker share V8's compiled code, as the starts of an installed app do. */
  codeCacheFolder: string
  createDesktopApp: (locale: string, page: PageOptions) => Promise<DesktopTestApp>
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
  watch: [({}, use) => use(new PageViolationMonitor()), { scope: 'worker' }],
  createDesktopApp: [
    ({ getDisplay, codeCacheFolder, deadEnd, watch }, use) =>
      use(async (locale, page) => {
        const { environment } = await getDisplay()
        return new DesktopTestApp({
          environment: { ...environment, ORRERY_CODE_CACHE: codeCacheFolder },
          switches: [...chromiumFlags, `--proxy-server=${deadEnd.url}`],
          page,
          locale,
          monitor: (context) => watch.follow(context),
        })
      }),
    { scope: 'worker' },
  ],
  pageOptions: ({ viewport, colorScheme, contextOptions }, use) =>
    use({
      colorScheme,
      reducedMotion: contextOptions.reducedMotion ?? null,
      ...(viewport && { viewport }),
    }),
  listViolations: async ({ watch, deadEnd }, use) => {
    watch.seen.length = 0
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

/** Runs a test in its own desktop app, or skips it if that is impossible. */
export const desktopTest = monitoredTest.extend<{ orrery: DesktopTestApp }>({
  orrery: async ({ createDesktopApp, pageOptions, locale, listViolations }, use, testInfo) => {
    testInfo.skip(missingDesktopReason !== null, missingDesktopReason ?? '')
    const orrery = await createDesktopApp(locale ?? defaultLocale, pageOptions)
    await use(orrery)
    const violations = listViolations(orrery)
    await attachOutputAfterFailure(orrery, testInfo)
    await orrery.remove()
    expect(violations).toEqual([])
  },
})

/** Playwright replaces its worker after a failure, so the next test then gets a new app. */
const sharedAppTest = monitoredTest.extend<{ orrery: SharedTestApp }, { app: DesktopTestApp }>({
  app: [
    async ({ createDesktopApp }, use) => {
      const app = await createDesktopApp(defaultLocale, {})
      await use(app)
      await app.remove()
    },
    { scope: 'worker' },
  ],
  orrery: async ({ app, pageOptions, locale, listViolations }, use, testInfo) => {
    if (locale !== defaultLocale)
      throw new Error(`The shared app cannot use the locale ${locale}. Use \`isolatedTest\`.`)
    const orrery = new SharedTestApp(app, pageOptions)
    await use(orrery)
    const violations = listViolations(orrery)
    await attachOutputAfterFailure(app, testInfo)
    await orrery.remove()
    expect(violations).toEqual([])
  },
})

async function attachOutputAfterFailure(app: DesktopTestApp, testInfo: TestInfo): Promise<void> {
  if (testInfo.status !== testInfo.expectedStatus)
    await testInfo.attach('output of the app', { body: app.output })
}

/** These tests get their page from `orrery.open`, so Playwright's `page` is not available. */
type PortableTest = TestType<{ orrery: OrreryTestApp; watch: PageViolationMonitor }, object> &
  Pick<typeof monitoredTest, 'use'>

const hasDesktop = missingDesktopReason === null

/** Runs a test in its own desktop app, or in Chromium if that is impossible. */
export const isolatedTest = (hasDesktop ? desktopTest : browserTest) as unknown as PortableTest

/** Runs a test in the shared desktop app, or as `isolatedTest` does if that is impossible. */
export const test =
  hasDesktop && !packagedApp ? (sharedAppTest as unknown as PortableTest) : isolatedTest

export { expect } from '@playwright/test'
