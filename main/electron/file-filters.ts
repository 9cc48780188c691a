import type { FileFilter } from 'electron'
import type { DesktopLabels } from '../../app/contract/desktop.ts'

/** Returns the filters of a file dialog: one for the extension, and one for all files. */
export function createFileFilters(extension: string, labels: DesktopLabels | null): FileFilter[] {
  return [
    { name: labels?.fileTypes[extension] ?? `*.${extension}`, extensions: [extension] },
    { name: labels?.allFiles ?? '*', extensions: ['*'] },
  ]
}
