/** Writes the errors of all processes to the log, and shows an error that prevents the start. */
import { existsSync } from 'node:fs'
import { inspect } from 'node:util'
import { app, dialog } from 'electron'
import { isFileNotFoundError } from '../storage/fs-errors.ts'
import type { LogFile } from './log-file.ts'

export function logErrors(log: LogFile): void {
  process.on('uncaughtExceptionMonitor', (error) => log.write('error', inspect(error)))
  process.on('unhandledRejection', (reason) => {
    console.error(reason)
    log.write('error', inspect(reason))
  })
  app.on('render-process-gone', (_event, _page, { reason, exitCode }) =>
    log.write('error', `The window's process ended: ${reason} (${exitCode}).`),
  )
  app.on('child-process-gone', (_, { type, name, reason, exitCode }) => {
    // The supervisor kills lab processes as part of its normal work.
    if (reason === 'clean-exit' || reason === 'killed') return
    log.write('error', `The process "${name ?? type}" ended: ${reason} (${exitCode}).`)
  })
  app.on('web-contents-created', (_, page) =>
    page.on('console-message', ({ level, message, sourceId, lineNumber }) => {
      // Chromium reports this whenever a layout takes a second frame, which is harmless.
      if (message.startsWith('ResizeObserver loop')) return
      if (level === 'error') log.write('error', `${message} (${sourceId}:${lineNumber})`)
    }),
  )
}

/** A user who starts the app from the desktop has no terminal, so the error also gets a dialog. */
export async function exitWithStartupError(error: Error, log: LogFile): Promise<void> {
  process.stderr.write(`Orrery could not start: ${error.message}\n`)
  log.write('error', `Orrery could not start: ${inspect(error)}`)
  const paragraphs = [
    error.message,
    isFileNotFoundError(error) && 'Reinstall Orrery to restore the file. Your data is kept.',
    existsSync(log.path) && `The details are in ${log.path}.`,
  ]
  await dialog.showMessageBox({
    type: 'error',
    title: 'Orrery',
    message: 'Orrery could not start.',
    detail: paragraphs.filter(Boolean).join('\n\n'),
  })
  app.exit(1)
}
