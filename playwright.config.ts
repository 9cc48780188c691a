import { defineConfig } from '@playwright/test'

// `npm run shots` takes screenshots with the same app and fixtures, but makes no assertions.
const isScreenshotRun = process.env.ORRERY_LOOKS !== undefined

export default defineConfig({
  testDir: 'tests/e2e',
  testMatch: isScreenshotRun ? `${process.env.ORRERY_LOOKS}.look.ts` : '*.spec.ts',
  outputDir: 'test-results',
  // Two workers fit because an app and its browser mostly wait for each other. Screenshots are
  // taken sequentially.
  workers: isScreenshotRun ? 1 : 2,
  forbidOnly: true,
  timeout: isScreenshotRun ? 600_000 : 300_000,
  // Many assertions wait for a whole run, possibly on a slow machine.
  expect: { timeout: 60_000 },
  reporter: 'list',
  use: {
    actionTimeout: 60_000,
    screenshot: isScreenshotRun ? 'off' : 'only-on-failure',
    // The test viewport is wide enough to show every pane.
    viewport: isScreenshotRun ? { width: 1440, height: 900 } : { width: 2200, height: 1300 },
  },
})
