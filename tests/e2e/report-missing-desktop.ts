import { missingDesktopReason } from './electron.ts'

/** Playwright calls this function once, before the first test. */
// biome-ignore lint/style/noDefaultExport: Playwright requires a default export.
export default function reportMissingDesktop(): void {
  if (missingDesktopReason === null) return
  const effect = 'The tests use Chromium, and those that need the desktop app are skipped.'
  process.stderr.write(`${missingDesktopReason}\n${effect}\n`)
}
