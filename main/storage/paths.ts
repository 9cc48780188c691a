/** Locates the build output. */
import { existsSync } from 'node:fs'
import path from 'node:path'

/** The paths that a host derives from its own location in `out/main`. */
export interface InstallPaths {
  /** The built renderer. */
  readonly renderer: string
  /** The entry point of a lab process. */
  readonly labProcess: string
  /** The lessons, cards, and guides as the build has parsed them. */
  readonly contentIndex: string
  readonly searchIndex: string
  readonly patterns: string
  /** The precomputed lab descriptions. */
  readonly descriptions: string
  /** The folder of the runs that the build recorded. It can be missing. */
  readonly recordedRuns: string
  readonly recordedVerdicts: string
  /** A hash of everything that can affect a verdict. */
  readonly engine: string
  /** The file that names the commit from which the app was built. */
  readonly commit: string
}

/**
 * Resolves the build output from the entry point's folder. `resources` is the packaged app's
 * resources folder. Programs that run as separate processes are stored outside the archive.
 */
export function resolveInstallPaths(entryFolder: string, resources?: string): InstallPaths {
  const out = path.dirname(entryFolder)
  const unpacked = out.replace(`app.asar${path.sep}`, `app.asar.unpacked${path.sep}`)
  const shipped = resources === undefined ? '' : path.join(resources, 'patterns')
  return {
    renderer: path.join(out, 'renderer'),
    labProcess: path.join(unpacked, 'workers', 'lab.process.js'),
    contentIndex: path.join(entryFolder, 'content-index.bin'),
    searchIndex: path.join(entryFolder, 'search-index.bin'),
    patterns: existsSync(shipped) ? shipped : path.join(path.dirname(out), 'patterns'),
    descriptions: path.join(entryFolder, 'descriptions.json'),
    recordedRuns: path.join(entryFolder, 'runs'),
    recordedVerdicts: path.join(entryFolder, 'verdicts'),
    engine: path.join(entryFolder, 'engine.txt'),
    commit: path.join(out, 'main', 'commit.txt'),
  }
}
