/** All files of the data folder that are the reader's: read one by one, and brought back. */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { type belongingsMethods, isDataFile } from '../app/contract/belongings.ts'
import type { Handlers } from '../app/contract/host.ts'
import { textOfFile } from '../app/formats/file-text.ts'
import type { Writer } from './durable.ts'
import type { ImportHook } from './import-hook.ts'
import { joined } from './joined.ts'

/** Makes the handlers. `flush` puts on the disk what is still on its way there. */
export function belongingsHandlers(
  folder: string,
  writer: Writer,
  flush: () => Promise<unknown>,
  beforeImport: ImportHook = () => {},
): Pick<Handlers, keyof typeof belongingsMethods> {
  const textOf = (file: string): string | null => {
    try {
      return textOfFile(readFileSync(path.join(folder, file)))
    } catch {
      return null
    }
  }
  return {
    dataFiles: async () => {
      await flush()
      const entries = readdirSync(folder, { recursive: true, withFileTypes: true })
      const files = entries.flatMap((entry) => {
        const file = path.relative(folder, path.join(entry.parentPath, entry.name))
        return entry.isFile() ? [file.split(path.sep).join('/')] : []
      })
      return { files: files.filter(isDataFile).sort() }
    },
    readDataFile: ({ file }) => ({ text: textOf(file) }),
    restoreDataFile: async ({ file, text }) => {
      await flush()
      const target = path.join(folder, file)
      const there = textOf(file)
      await beforeImport([{ file, text, existingText: there }])
      if (there === text) return { did: 'same' }
      const both = there === null ? null : joined(file, there, text)
      // A file that is there and can't be read, or can't be joined, stays beside the new one.
      if (both === null && there !== null) {
        const aside = `${target}.as-it-was-${new Date().toISOString().replace(/[:.]/g, '-')}`
        await writer.save(aside, there)
      }
      await writer.save(target, both ?? text)
      return { did: there === null ? 'added' : both === null ? 'replaced' : 'merged' }
    },
  }
}
