/** Creates temporary folders and files for tests. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, onTestFinished } from 'vitest'

function createFolder(prefix: string, onFinished: (remove: () => void) => void): string {
  // On macOS, the path of the temporary folder contains a symbolic link.
  const folder = realpathSync(mkdtempSync(path.join(tmpdir(), prefix)))
  onFinished(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** Creates a folder that is removed after the current test. Call it in a test or `beforeEach`. */
export const createTestFolder = (prefix: string) => createFolder(prefix, onTestFinished)

/** Creates a folder that is removed after the file's tests. Call it at the top level. */
export const createSuiteFolder = (prefix: string) => createFolder(prefix, afterAll)

/** Writes files by their paths in `folder`, and creates any missing folders. */
export function writeFiles(
  folder: string,
  files: Readonly<Record<string, string | Uint8Array>>,
): void {
  for (const [name, contents] of Object.entries(files)) {
    const file = path.join(folder, name)
    mkdirSync(path.dirname(file), { recursive: true })
    writeFileSync(file, contents)
  }
}
