import { defineConfig } from '@playwright/test'
import { hasSharedDisplay } from './tests/e2e/display.ts'
import { missingDesktopReason } from './tests/e2e/electron.ts'
import { waitTimeoutMs } from './tests/e2e/waits.ts'

// `npm run shots` takes screenshots with the same app and fixtures, but makes no assertions.
const isScreenshotRun = process.env.ORRERY_LOOKS !== undefined

// Two windows on one display would take the focus and the clipboard from each other.
const sharesDisplay = missingDesktopReason === null && hasSharedDisplay

export default defineConfig({
  testDir: 'tests/e2e',
  testMatch: isScreenshotRun ? `${process.env.ORRERY_LOOKS}.look.ts` : '*.spec.ts',
  globalSetup: isScreenshotRun ? [] : ['./tests/e2e/report-missing-desktop.ts'],
  outputDir: 'test-results',
  workers: isScreenshotRun || sharesDisplay ? 1 : 2,
  forbidOnly: true,
  timeout: 900_000,
  expect: { timeout: waitTimeoutMs, toPass: { timeout: waitTimeoutMs } },
  reporter: 'list',
  use: {
    actionTimeout: waitTimeoutMs,
    screenshot: isScreenshotRun ? 'off' : 'only-on-failure',
    // Animations would take CPU time that no assertion needs.
    contextOptions: isScreenshotRun ? {} : { reducedMotion: 'reduce' },
    // The test viewport is wide enough to show every pane.
    viewport: isScreenshotRun ? { width: 1440, height: 900 } : { width: 2200, height: 1300 },
  },
})
