/** Implements every method of the contract, for both the Electron and Node.js hosts. */
import type { Result } from '../../app/contract/api.ts'
import type { Handlers } from '../../app/contract/dispatcher.ts'
import { createError } from '../../app/contract/errors.ts'
import type { RunSpec } from '../../app/protocol/run.ts'
import type { SweepSpec } from '../../app/protocol/sweep.ts'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import type { OwnLabs } from '../labs/custom-labs.ts'
import { Desk, type DeskOptions } from '../labs/lab-service.ts'
import { Find } from '../labs/search-service.ts'
import type { Given } from '../pending-replays.ts'
import { Runs } from '../run-manager.ts'
import { AtomicWriter } from '../storage/atomic-writer.ts'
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

export interface ServicesOptions extends DeskOptions {
  readonly ownLabs: OwnLabs
  readonly replays: Replays
  readonly history: History
  readonly given: Given
  readonly study: Study
  readonly supervisor: Supervisor
  readonly about: Result<'about'>
}

export function createServices(options: ServicesOptions): Handlers {
  const { files, consent, about } = options
  const labService = new Desk(options)
  const runs = new Runs(options.supervisor)
  const searchService = new Find(options.catalogue, files, options.study)
  return {
    about: () => about,
    catalogue: () => {
      searchService.prepareSoon()
      return labService.catalogue()
    },
    simulationPage: async () => ({ markdown: await options.catalogue.simulationPage() }),
    openLab: ({ lab }) => labService.open(lab),
    ...createWritingHandlers(labService, files),
    ...ownLabHandlers(labService, files, options.ownLabs, consent),
    ...consentHandlers(consent, labService, options.catalogue),

    startRun: async (params, caller) => {
      const { history, exercise, host } = params
      const exerciseOption = exercise === undefined ? {} : { exercise }
      const spec = {
        ...(await labService.spec(params)),
        history,
        ...exerciseOption,
        ...(host && { host }),
      }
      return runs.start(spec, caller, () => labService.ran(params.lab))
    },
    startSweep: async (params, caller) => {
      return runs.search(createSweepSpec(await labService.spec(params), params), caller)
    },
    stopRun: ({ run }) => {
      runs.stop(run)
      return {}
    },
    queryTables: ({ run, ...query }, caller) => runs.query(run, query, caller),
    ...exerciseHandlers(labService, files, runs, options.supervisor, options.study),
    ...replayHandlers(options, labService, runs),
    ...studyHandlers(labService, files, options.study),
    find: (params) => searchService.find(params),
    ...belongingsHandlers(
      about.dataFolder,
      new AtomicWriter(),
      () =>
        Promise.all(
          [options.ownLabs, files, options.study, options.replays, options.history].map((store) =>
            store.flush(),
          ),
        ),
      (imported) => consent.recordImport(imported),
      () => files.findEditedLabs(),
    ),
    ...createPreferenceHandlers(files),
  }
}

type WritingHandlers = Pick<Handlers, 'saveFile' | 'resetFile' | 'saveNote' | 'markProgress'>

/** Creates the handlers that save the user's code, note, and progress. */
const createWritingHandlers = (labService: Desk, files: UserFiles): WritingHandlers => ({
  saveFile: async ({ lab, file, text, baseHash }) => {
    const { saved } = await labService.inTurn(async () => {
      const serviceFiles = await labService.serviceFiles(lab)
      if (!serviceFiles.has(file))
        throw createError('not-found', `${lab} has no service file ${file}.`)
      await labService.beforeSaveEdit(lab, file, text)
      const wasEdited = files.isEdited(lab)
      const saved = files.saveEdit(lab, file, text, baseHash)
      if (!wasEdited) labService.changed(lab)
      return { saved }
    })
    await saved
    return {}
  },
  resetFile: async ({ lab, file, baseHashes }, { emit }) => {
    const { removed, saved } = await labService.inTurn(() =>
      files.removeEdits(lab, file, baseHashes),
    )
    labService.changed(lab)
    // The edits stay removed in memory even if the files cannot be deleted.
    await saved.catch(({ message, detail }) => emit('notice', { message, detail }))
    return { removed }
  },
  saveNote: async ({ lab, text, baseHash }) => {
    const { saved } = await labService.inTurn(async () => {
      await labService.serviceFiles(lab)
      return { saved: files.saveNote(lab, text, baseHash) }
    })
    await saved
    return {}
  },
  markProgress: async ({ lab, progress }) => {
    await labService.lab(lab)
    labService.raise(lab, progress)
    return { progress: files.progress.of(lab) }
  },
})

type PreferenceHandlers = Pick<Handlers, 'readPreferences' | 'savePreferences'>

const createPreferenceHandlers = (files: UserFiles): PreferenceHandlers => ({
  readPreferences: (_, { emit }) => {
    // Every window makes this call first, so storage problems are reported here.
    const storageNotice = files.refusal()
    if (storageNotice !== null) emit('notice', storageNotice)
    return files.preferences.read()
  },
  savePreferences: (changes) =>
    files.preferences.save(changes).catch((error) => {
      if (!files.isRefused) throw error
      return files.preferences.read()
    }),
})

function createSweepSpec(base: RunSpec, params: Parameters<Handlers['startSweep']>[0]): SweepSpec {
  const { mode, seeds, bound, delayMs, max, services, crashes } = params
  return {
    ...{ base, mode, seeds },
    ...(bound === undefined ? {} : { bound }),
    ...(delayMs === undefined ? {} : { delayMs }),
    ...(max === undefined ? {} : { max }),
    ...(services === undefined ? {} : { services }),
    ...(crashes === undefined ? {} : { crashes }),
  }
}
