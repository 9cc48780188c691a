/** Answers the desktop app's open dialog or the browser's file chooser. */
import { writeFileSync } from 'node:fs'
import { expect, type Page, test } from '@playwright/test'
import { DesktopWindow } from './desktop-window.ts'
import { awaitWithinSeconds } from './waits.ts'

/** A path, the content of a file, or an empty list, which cancels the dialog. */
export type FileChoice = string | { name: string; mimeType: string; buffer: Buffer } | []
type OpenChooser = () => Promise<void>

export async function answerFileChooser(
  page: Page,
  file: FileChoice,
  openChooser: OpenChooser,
): Promise<void> {
  const window = DesktopWindow.findByPage(page)
  if (window) return answerOpenDialog(window, toPaths(file), openChooser)
  // Without a listener, Playwright leaves file choosers to the browser, and it sometimes starts
  // intercepting them too late.
  page.on('filechooser', () => {})
  const chooser = await repeatUntilOpen(
    openChooser,
    page.waitForEvent('filechooser', { timeout: 0 }),
  )
  await chooser.setFiles(file)
}

async function answerOpenDialog(
  window: DesktopWindow,
  filePaths: string[],
  openChooser: OpenChooser,
): Promise<void> {
  const answer = { canceled: filePaths.length === 0, filePaths }
  await window.answerDialog('showOpenDialog', answer, (opened) =>
    repeatUntilOpen(openChooser, opened),
  )
}

/** A page that is still loading can miss a shortcut, so `openChooser` might be called again. */
async function repeatUntilOpen<T>(openChooser: OpenChooser, opened: Promise<T>): Promise<T> {
  // If the wait below gives up, this promise is rejected when the page closes.
  opened.catch(() => {})
  await expect(async () => {
    await openChooser()
    await awaitWithinSeconds(10, 'no file chooser opened', opened)
  }).toPass()
  return opened
}

function toPaths(file: FileChoice): string[] {
  if (typeof file === 'string') return [file]
  if (Array.isArray(file)) return []
  const written = test.info().outputPath(file.name)
  writeFileSync(written, file.buffer)
  return [written]
}
