/** Orrery without a window: catalogue, files, lab processes and handlers, put together once. */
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

/** What a host brings. */
export interface AppOptions {
  readonly version: string
  readonly host: 'electron' | 'node'
  readonly dataFolder: string
  readonly patternsFolder: string
  /** What the build found the labs to say of themselves. */
  readonly descriptionsFile?: string
  readonly fork: () => LabProcess
}

/** The running parts behind every window. */
export interface App {
  readonly host: Host
  /** The colours a reader chose: `dark`, `light`, or `system`. */
  theme(): string
  /** Has a window replay these files, also one that is still to come. */
  open(files: readonly string[]): void
  /** Ends lab processes and resolves when everything is on the disk. */
  close(): Promise<void>
  /** Puts everything on the disk before it returns. */
  saveNow(): void
}

/** Starts what all windows share, also where the data folder can only be read, or not even that. */
export function startApp(options: AppOptions): App {
  const { dataFolder } = options
  const windows = createWindows()
  const unguarded = createSupervisor({ fork: options.fork, clock: realClock })
  const files = new UserFiles(dataFolder, windows.broadcast)
  const ownLabs = new OwnLabs(dataFolder, undefined, windows.broadcast)
  const replays = new Replays(dataFolder)
  const say = (message: string, detail: string) => windows.broadcast('notice', { message, detail })
  const history = new History(dataFolder, undefined, say)
  const study = new Study(dataFolder, undefined, say)
  const kept = [files, ownLabs, replays, history, study]
  const given = new Given(windows.broadcast)
  const catalogue: Catalogue = new Catalogue(
    options.patternsFolder,
    path.join(dataFolder, 'cache', 'descriptions.json'),
    (lab) => supervisor.describe(lab),
    ownLabs,
  )
  const shippedLabs = {
    all: () => catalogue.allShipped().map((lab) => lab.files),
    has: (id: string) => catalogue.shipped(id) !== null,
  }
  const consent = new Consent(dataFolder, shippedLabs, windows.broadcast)
  const supervisor = guardSupervisor(unguarded, consent)
  if (options.descriptionsFile !== undefined) catalogue.learnFrom(options.descriptionsFile)
  catalogue.readAhead()
  const about = {
    version: options.version,
    dataFolder,
    platform: `${process.platform} ${process.arch}`,
    host: options.host,
  }
  const { broadcast } = windows
  const handlers = createServices({
    ...{ catalogue, files, ownLabs, replays, history, given, study, supervisor, about, broadcast },
    consent,
  })
  return {
    host: windows.serve(handlers),
    theme: () => files.preferences.read().theme ?? 'system',
    open: (files) => void given.open(files),
    close: async () => {
      supervisor.close()
      await Promise.all([...kept, catalogue].map((it) => it.flush()))
    },
    saveNow: () => {
      for (const it of kept) it.flushNow()
    },
  }
}
