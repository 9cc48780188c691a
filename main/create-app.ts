/**
 * Wires together the catalogue, storage, lab processes, and handlers, independently of any window.
 */
import path from 'node:path'
import { createWindows, type Host } from '../app/contract/dispatcher.ts'
import type { LabProcess } from '../app/supervisor/ports.ts'
import { createSupervisor } from '../app/supervisor/supervisor.ts'
import { realClock } from '../workers/fork-lab-process.ts'
import { Consent } from './consent/consent.ts'
import { guardSupervisor } from './consent/guard.ts'
import { createServices } from './handlers/create-handlers.ts'
import { Catalogue } from './labs/catalogue.ts'
import { OwnLabs } from './labs/custom-labs.ts'
import { Given } from './pending-replays.ts'
import { Replays } from './storage/replays.ts'
import { History } from './storage/run-history.ts'
import { Study } from './storage/study.ts'
import { UserFiles } from './storage/user-files.ts'

export interface AppOptions {
  readonly version: string
  readonly host: 'electron' | 'node'
  readonly dataFolder: string
  readonly patternsFolder: string
  /** The lab descriptions that the build precomputed. */
  readonly descriptionsFile?: string
  readonly fork: () => LabProcess
}

/** The backend that all windows share. */
export interface App {
  readonly host: Host
  /** Returns the user's theme, which is `dark`, `light`, or `system`. */
  theme(): string
  /** Queues replay files for a window, including one that has not opened yet. */
  open(files: readonly string[]): void
  /** Stops the lab processes and resolves when all changes are on disk. */
  close(): Promise<void>
  /** Writes all changes synchronously. */
  saveNow(): void
}

/** Starts the backend. It starts even if the data folder is read-only or unreadable. */
export function startApp(options: AppOptions): App {
  const { dataFolder } = options
  const dispatcher = createWindows()
  const unguarded = createSupervisor({ fork: options.fork, clock: realClock })
  const files = new UserFiles(dataFolder, dispatcher.broadcast)
  const customLabs = new OwnLabs(dataFolder, undefined, dispatcher.broadcast)
  const replays = new Replays(dataFolder)
  const notify = (message: string, detail: string) =>
    dispatcher.broadcast('notice', { message, detail })
  const history = new History(dataFolder, undefined, notify)
  const study = new Study(dataFolder, undefined, notify)
  const stores = [files, customLabs, replays, history, study]
  const pendingReplays = new Given(dispatcher.broadcast)
  const catalogue: Catalogue = new Catalogue(
    options.patternsFolder,
    path.join(dataFolder, 'cache', 'descriptions.json'),
    (lab) => supervisor.describe(lab),
    customLabs,
  )
  const shippedLabs = {
    all: () => catalogue.allShipped().map((lab) => lab.files),
    has: (id: string) => catalogue.shipped(id) !== null,
  }
  const consent = new Consent(dataFolder, shippedLabs, dispatcher.broadcast)
  const supervisor = guardSupervisor(unguarded, consent)
  if (options.descriptionsFile !== undefined) catalogue.learnFrom(options.descriptionsFile)
  catalogue.readAhead()
  const about = {
    version: options.version,
    dataFolder,
    platform: `${process.platform} ${process.arch}`,
    host: options.host,
  }
  const { broadcast } = dispatcher
  const handlers = createServices({
    ...{
      catalogue,
      files,
      ownLabs: customLabs,
      replays,
      history,
      given: pendingReplays,
      study,
      supervisor,
      about,
      broadcast,
    },
    consent,
  })
  return {
    host: dispatcher.serve(handlers),
    theme: () => files.preferences.read().theme ?? 'system',
    open: (files) => void pendingReplays.open(files),
    close: async () => {
      supervisor.close()
      await Promise.all([...stores, catalogue].map((store) => store.flush()))
    },
    saveNow: () => {
      for (const store of stores) store.flushNow()
    },
  }
}
