/**
 * Records which repository files a bundle contains, so that a change to any other file does not
 * rebuild it. The records are in `out/.inputs`.
 */
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'

/** @param {string} file */
const hashFile = (file) => createHash('sha256').update(readFileSync(file)).digest('hex')

/**
 * @param {string} root
 * @param {string} bundle
 */
const getRecordPath = (root, bundle) => path.join(root, 'out', '.inputs', `${bundle}.json`)

/**
 * Discards a bundle's record and starts a new one. Each file is hashed before the bundler reads it,
 * so a file that changes during the build triggers another build.
 * @param {string} root The repository folder.
 * @param {string} bundle
 */
export function startInputRecord(root, bundle) {
  const recordPath = getRecordPath(root, bundle)
  rmSync(recordPath, { force: true })
  /** @type {Map<string, string>} */
  const hashes = new Map()
  /** @param {string} file */
  const add = (file) => {
    const name = path.relative(root, file)
    if (!hashes.has(name)) hashes.set(name, hashFile(file))
  }
  return {
    add,
    /** @returns {import('vite').Plugin} */
    createPlugin: () => ({
      name: 'record-inputs',
      enforce: 'pre',
      load: {
        // The lock file stands for the installed packages.
        filter: { id: { exclude: /[\\/]node_modules[\\/]/ } },
        handler(id) {
          const file = id.replace(/\?.*/, '')
          if (path.isAbsolute(file) && existsSync(file)) add(file)
        },
      },
    }),
    save() {
      mkdirSync(path.dirname(recordPath), { recursive: true })
      writeFileSync(recordPath, JSON.stringify([...hashes]))
    },
  }
}

/**
 * Returns whether a bundle has a record, and all files in it are unchanged.
 * @param {string} root The repository folder.
 * @param {string} bundle
 */
export function areInputsUnchanged(root, bundle) {
  try {
    /** @type {[string, string][]} */
    const hashes = JSON.parse(readFileSync(getRecordPath(root, bundle), 'utf8'))
    return hashes.every(([name, hash]) => hashFile(path.join(root, name)) === hash)
  } catch {
    return false
  }
}
