/** Holds and saves the user's texts. Each example has its own edits, so none replaces another. */
import { FileDraftTracker } from '../../base/store/file-drafts.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { SaveTimer } from '../../base/store/save-timer.ts'
import { watchSavedWork } from '../../base/store/watch-saved-work.ts'
import { createStore } from '../../create-store.ts'
import { getStartingText } from './race-examples.ts'

interface RaceFilesState {
  /** The texts that differ from their starting text, by name. It is null until they are loaded. */
  readonly texts: ReadonlyMap<string, string> | null
  /** The text that the user saw or changed last. */
  readonly latest: string | undefined
  readonly loadProblem: string | null
  readonly saving: 'saved' | 'saving' | 'notSaved'
  readonly isConnected: boolean
}

export const raceFilesStore = createStore<RaceFilesState>({
  texts: null,
  latest: undefined,
  loadProblem: null,
  saving: 'saved',
  isConnected: true,
})

const drafts = new FileDraftTracker(() => {
  if (!drafts.hasUnsent() && !drafts.isSaving()) raceFilesStore.set({ saving: 'saved' })
})
const saveTimer = new SaveTimer(() => void flushRaceFiles())

export const getRaceText = (name: string): string =>
  raceFilesStore.get().texts?.get(name) ?? getStartingText(name)

export function editRaceFile(name: string, edited: string): void {
  const text = edited === getStartingText(name) ? null : edited
  const texts = new Map(raceFilesStore.get().texts)
  if (text === null) texts.delete(name)
  else texts.set(name, text)
  drafts.edit(name, text, (baseHash) => getRpcClient().saveRaceFile({ name, text, baseHash }))
  raceFilesStore.set({ texts, saving: 'saving' })
  saveTimer.start()
}

/** Sends all unsaved texts now. A text that fails is sent again with the next save. */
export async function flushRaceFiles(): Promise<void> {
  saveTimer.cancel()
  await drafts.flush().catch((error) => {
    raceFilesStore.set({ saving: 'notSaved' })
    showError(error)
  })
}

/** Leaves unsaved changes as they are. */
export async function loadRaceFiles(): Promise<void> {
  const readAt = drafts.startRead()
  try {
    const { files } = await getRpcClient().readRaceFiles()
    const stored = new Map(files.map(({ name, text }) => [name, text]))
    const texts = new Map(raceFilesStore.get().texts)
    for (const name of new Set([...stored.keys(), ...texts.keys()])) {
      const text = stored.get(name)
      if (!drafts.accept(name, text, readAt)) continue
      if (text === undefined) texts.delete(name)
      else texts.set(name, text)
    }
    const latest = raceFilesStore.get().latest ?? files[0]?.name
    raceFilesStore.set({ texts, latest, loadProblem: null })
  } catch (error) {
    raceFilesStore.set({ loadProblem: (error as Error).message })
  }
}

/** Loads the texts, and follows other windows and editors until the returned function is called. */
export function watchRaceFiles(): () => void {
  void flushRaceFiles().then(loadRaceFiles)
  const stopReloading = watchSavedWork({ kind: 'races', drafts: [drafts], reload: loadRaceFiles })
  const stopListening = getRpcClient().on('connection', ({ state }) =>
    raceFilesStore.set({ isConnected: state === 'open' }),
  )
  return () => {
    stopReloading()
    stopListening()
  }
}
