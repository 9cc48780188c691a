/** The table of handlers: what each method of the contract does, the same in both hosts. */
import type { Result } from '../../app/contract/api.ts'
import type { Handlers } from '../../app/contract/dispatcher.ts'
import { fail } from '../../app/contract/errors.ts'
import type { RunSpec } from '../../app/protocol/run.ts'
import type { SweepSpec } from '../../app/protocol/sweep.ts'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import type { OwnLabs } from '../labs/custom-labs.ts'
import { Desk, type DeskOptions } from '../labs/lab-service.ts'
import { Find } from '../labs/search-service.ts'
import type { Given } from '../pending-replays.ts'
import { Runs } from '../run-manager.ts'
import { Writer } from '../storage/atomic-writer.ts'
import type { Replays } from '../storage/replays.ts'
import type { History } from '../storage/run-history.ts'
import type { Study } from '../storage/study.ts'
import type { UserFiles } from '../storage/user-files.ts'
import { consentHandlers } from './consent.ts'
import { ownLabHandlers } from './custom-labs.ts'
import { exerciseHandlers } from './exercises.ts'
import { belongingsHandlers } from './import-export.ts'
import { replayHandlers } from './replays.ts'
import { studyHandlers } from './study.ts'

/** What the handlers work with. */
export interface ServicesOptions extends DeskOptions {
  readonly ownLabs: OwnLabs
  readonly replays: Replays
  readonly history: History
  readonly given: Given
  readonly study: Study
  readonly supervisor: Supervisor
  readonly about: Result<'about'>
}

/** Makes the handlers. */
export function createServices(options: ServicesOptions): Handlers {
  const { files, consent, about } = options
  const desk = new Desk(options)
  const runs = new Runs(options.supervisor)
  const find = new Find(options.catalogue, files, options.study)
  return {
    about: () => about,
    catalogue: () => {
      find.prepareSoon()
      return desk.catalogue()
    },
    simulationPage: async () => ({ markdown: await options.catalogue.simulationPage() }),
    openLab: ({ lab }) => desk.open(lab),
    ...writing(desk, files),
    ...ownLabHandlers(desk, files, options.ownLabs, consent),
    ...consentHandlers(consent, desk, options.catalogue),

    startRun: async (params, caller) => {
      const { history, exercise, host } = params
      const judged = exercise === undefined ? {} : { exercise }
      const spec = { ...(await desk.spec(params)), history, ...judged, ...(host && { host }) }
      return runs.start(spec, caller, () => desk.ran(params.lab))
    },
    startSweep: async (params, caller) => {
      return runs.search(sweepSpec(await desk.spec(params), params), caller)
    },
    stopRun: ({ run }) => {
      runs.stop(run)
      return {}
    },
    queryTables: ({ run, ...question }, caller) => runs.query(run, question, caller),
    ...exerciseHandlers(desk, files, runs, options.supervisor, options.study),
    ...replayHandlers(options, desk, runs),
    ...studyHandlers(desk, files, options.study),
    find: (asked) => find.find(asked),
    ...belongingsHandlers(
      about.dataFolder,
      new Writer(),
      () =>
        Promise.all(
          [options.ownLabs, files, options.study, options.replays, options.history].map((it) =>
            it.flush(),
          ),
        ),
      (imported) => consent.recordImport(imported),
      () => files.findEditedLabs(),
    ),
    ...preferenceHandlers(files),
  }
}

type WritingHandlers = Pick<Handlers, 'saveFile' | 'resetFile' | 'saveNote' | 'markProgress'>

/** What a reader writes about a lab: code, a note, how far they are. */
const writing = (desk: Desk, files: UserFiles): WritingHandlers => ({
  saveFile: async ({ lab, file, text, baseHash }) => {
    const { saved } = await desk.inTurn(async () => {
      const known = await desk.serviceFiles(lab)
      if (!known.has(file)) throw fail('not-found', `${lab} has no service file ${file}.`)
      await desk.beforeSaveEdit(lab, file, text)
      const wasEdited = files.isEdited(lab)
      const saved = files.saveEdit(lab, file, text, baseHash)
      if (!wasEdited) desk.changed(lab)
      return { saved }
    })
    await saved
    return {}
  },
  resetFile: async ({ lab, file, baseHashes }, { emit }) => {
    const { removed, saved } = await desk.inTurn(() => files.removeEdits(lab, file, baseHashes))
    desk.changed(lab)
    // They are gone until Orrery is closed, whatever the disk says.
    await saved.catch(({ message, detail }) => emit('notice', { message, detail }))
    return { removed }
  },
  saveNote: async ({ lab, text, baseHash }) => {
    const { saved } = await desk.inTurn(async () => {
      await desk.serviceFiles(lab)
      return { saved: files.saveNote(lab, text, baseHash) }
    })
    await saved
    return {}
  },
  markProgress: async ({ lab, progress }) => {
    await desk.lab(lab)
    desk.raise(lab, progress)
    return { progress: files.progress.of(lab) }
  },
})

type PreferenceHandlers = Pick<Handlers, 'readPreferences' | 'savePreferences'>

const preferenceHandlers = (files: UserFiles): PreferenceHandlers => ({
  readPreferences: (_, { emit }) => {
    // Each window begins with this call.
    const refusal = files.refusal()
    if (refusal !== null) emit('notice', refusal)
    return files.preferences.read()
  },
  savePreferences: (changes) =>
    files.preferences.save(changes).catch((error) => {
      if (!files.isRefused) throw error
      return files.preferences.read()
    }),
})

function sweepSpec(base: RunSpec, asked: Parameters<Handlers['startSweep']>[0]): SweepSpec {
  const { mode, seeds, bound, delayMs, max, services, crashes } = asked
  return {
    ...{ base, mode, seeds },
    ...(bound === undefined ? {} : { bound }),
    ...(delayMs === undefined ? {} : { delayMs }),
    ...(max === undefined ? {} : { max }),
    ...(services === undefined ? {} : { services }),
    ...(crashes === undefined ? {} : { crashes }),
  }
}
