/** Creates an installation of Orrery in which released labs have been rebuilt or removed. */
import { cpSync, mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import type { ArchivedRevision } from '../../app/content/rebase/lab-revision.ts'
import { encodeLabArchive, getLabArchivePath, readLabArchive } from '../../workers/lab-archive.ts'
import { readLabFiles } from '../../workers/read-labs.ts'

const repository = fileURLToPath(new URL('../..', import.meta.url))
const shipped = path.join(repository, 'patterns')

/** The services, scenarios, knobs, and exercises that a rebuild renames. Null removes a lab. */
const rebuilds: Readonly<Record<string, Readonly<Record<string, string>> | null>> = {
  retry: {
    shop: 'storefront',
    inventory: 'warehouse',
    'brown-out': 'slowdown',
    budget: 'allowance',
    deadline: 'cutoff',
  },
  'transactional-outbox': {
    shipping: 'courier',
    'crash-between': 'crash-first',
    pollMs: 'relayEveryMs',
    relay: 'forward',
  },
  'tail-latency': null,
}

/** Returns a lab's revisions up to release 57951d8, whether or not that one is archived yet. */
function readReleasedRevisions(id: string): ArchivedRevision[] {
  const archive = readLabArchive(shipped, id).filter(({ simulation }) => simulation <= 2)
  if (archive[0]?.simulation === 2) return archive
  const { files } = readLabFiles(shipped, id)
  return [{ revision: archive.length + 1, simulation: 2, files }, ...archive]
}

function writeFile(file: string, content: string | Buffer): void {
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, content)
}

/** Fills the empty folder `root` with the current build and the rebuilt labs. */
export function installWithRebuiltLabs(root: string): void {
  const patterns = path.join(root, 'patterns')
  for (const [id, renames] of Object.entries(rebuilds)) {
    const revisions = readReleasedRevisions(id)
    writeFile(getLabArchivePath(patterns, id), encodeLabArchive(revisions))
    if (renames === null) continue
    const oldNames = new RegExp(String.raw`\b(?:${Object.keys(renames).join('|')})\b`, 'g')
    const rename = (text: string) => text.replace(oldNames, (name) => renames[name]!)
    for (const [name, text] of Object.entries(revisions[0]!.files)) {
      // The prerequisite labs are not part of this installation.
      const content = rename(text).replace(/^after: .*$/m, 'after: []')
      writeFile(path.join(patterns, id, rename(name)), content)
    }
  }
  for (const name of ['package.json', 'resources/glossary.md'])
    cpSync(path.join(repository, name), path.join(root, name))
  mkdirSync(path.join(root, 'out'))
  symlinkSync(path.join(repository, 'node_modules'), path.join(root, 'node_modules'), 'junction')
  for (const name of readdirSync(path.join(repository, 'out'))) {
    const [from, to] = [path.join(repository, 'out', name), path.join(root, 'out', name)]
    // The programs find the labs from their own real paths, so they cannot be links.
    if (name === 'main' || name === 'workers') cpSync(from, to, { recursive: true })
    else if (['libraries', 'postgres', 'renderer'].includes(name)) symlinkSync(from, to, 'junction')
  }
  // The index describes the labs of the repository.
  rmSync(path.join(root, 'out', 'main', 'content-index.bin'), { force: true })
}
