/** The open lab: its contents as they came, the reader's files, and what of them is shown. */
import type { Catalogue, LabContents, LabSummary } from '../../app/contract/api.ts'
import { hashText } from '../../app/formats/text-hash.ts'
import { createStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { client, hush, tell, tellFailure } from './client.ts'
import { Drafts } from './drafts.ts'
import { isLocked } from './locked-code.ts'
import { flushNotes, noteDrafts } from './own-note.ts'
import { prefer } from './preferences.ts'
import { chooseFor, definitionStore, fitsSettings, type Scenario } from './settings.ts'
import type { Address } from './url-state.ts'
import { adopted, type Files, filesOf, mine, pattern, textOf, variantsOf } from './variant-files.ts'

/** The catalogue, and why there is none. */
export const catalogueStore = createStore<{ catalogue: Catalogue | null; problem: string | null }>({
  catalogue: null,
  problem: null,
})

/** State of the open lab. */
export interface LabState {
  /** The lab that is asked for. */
  id: string | null
  /** Null until it has arrived. */
  contents: LabContents | null
  /** Why it can't be shown. */
  problem: string | null
  /** A shipped variant, or `mine`. */
  variant: string
  file: string
  /** Variant the shown one is compared with. */
  against: string | null
  edits: Files
  /** What the last reset removed, until something else is edited. */
  removed: Files | null
  /** Counts changes of texts that were not typed here: opening, resetting, adopting. */
  revision: number
  saving: 'saved' | 'saving' | 'failed'
}

const closed: LabState = {
  id: null,
  contents: null,
  problem: null,
  variant: pattern,
  file: '',
  against: null,
  edits: {},
  removed: null,
  revision: 0,
  saving: 'saved',
}

/** What is said of the open lab's code is over with the lab. */
export const labTopic = 'lab'

/** The open lab. */
export const labStore = createStore<LabState>(closed)

let lastRevision = 0
/** Returns a new value for {@link LabState.revision}. */
export function nextRevision(): number {
  lastRevision += 1
  return lastRevision
}

/** Reads the catalogue, and follows what main says of its labs. */
export async function loadCatalogue(): Promise<void> {
  client().on('labChanged', replaceSummary)
  try {
    catalogueStore.set({ catalogue: await client().catalogue(), problem: null })
  } catch (error) {
    catalogueStore.set({ problem: error instanceof Error ? error.message : String(error) })
  }
}

function replaceSummary(summary: LabSummary): void {
  catalogueStore.set(({ catalogue }) =>
    catalogue
      ? {
          catalogue: {
            ...catalogue,
            labs: catalogue.labs.map((lab) => (lab.id === summary.id ? summary : lab)),
          },
        }
      : {},
  )
  const { contents } = labStore.get()
  if (contents?.summary.id !== summary.id) return
  // While there is a mistake in a lab of their own, the reader goes on with the lab as it was.
  const description = summary.description ?? contents.summary.description
  labStore.set({ contents: { ...contents, summary: { ...summary, description } } })
  if (summary.description !== null && !fitsSettings(summary.description)) {
    chooseFor(summary.description, { lab: summary.id })
  }
}

/** Opens a lab at an address. What the address leaves open follows the lab's first scenario. */
export async function openLab(address: Address): Promise<void> {
  const { lab } = address
  if (lab === null) return labStore.set(closed)
  await Promise.all([flushEdits(), flushNotes()])
  // A save that is still in flight would keep the loaded text from becoming the base of new edits.
  await Promise.all([codeDrafts.settled(), noteDrafts.settled()])
  if (labStore.get().id !== lab) hush(labTopic)
  labStore.set({ ...closed, id: lab })
  let contents: LabContents
  try {
    contents = await client().openLab({ lab })
  } catch (error) {
    if (labStore.get().id === lab) labStore.set({ problem: (error as Error).message })
    return
  }
  // Another lab may have been asked for meanwhile.
  if (labStore.get().id !== lab) return
  acceptAsBase(lab, contents)
  const scenario = chooseFor(contents.summary.description, address)
  if (contents.summary.own) definitionStore.set({ lab, files: contents.definition })
  const edited = Object.keys(contents.edits).length > 0
  const meant = edited ? mine : (scenario?.variant ?? pattern)
  const asked = address.variant ?? meant
  labStore.set({
    contents,
    edits: contents.edits,
    saving: contents.unsaved.length > 0 ? 'failed' : 'saved',
    revision: nextRevision(),
    variant: variantsOf(contents).includes(asked) ? asked : pattern,
    file: filesOf(contents)[0] ?? '',
  })
  prefer({ lastLab: lab })
  markProgress('opened')
}

/** Records the loaded texts as the versions that later edits start from. */
function acceptAsBase(lab: string, contents: LabContents): void {
  for (const file of filesOf(contents)) codeDrafts.accept(draftKey(lab, file), contents.edits[file])
  for (const [file, text] of Object.entries(contents.definition)) {
    codeDrafts.accept(draftKey(lab, file), text)
  }
  noteDrafts.accept(lab, contents.ownNote || null)
}

/** Shows the open lab with other code; the reader's own stays, and a file that is gone is left. */
export function showContents(contents: LabContents): void {
  const { file } = labStore.get()
  const files = filesOf(contents)
  const isThere = files.includes(file) || file in contents.definition
  labStore.set({ contents, revision: nextRevision(), file: isThere ? file : (files[0] ?? '') })
}

/** Takes the reader's note as it was last saved, for the search. */
export function keepOwnNote(lab: string, ownNote: string): void {
  labStore.set(({ contents }) =>
    contents?.summary.id === lab ? { contents: { ...contents, ownNote } } : {},
  )
}

/** Raises the progress of the open lab. */
export function markProgress(progress: 'opened' | 'run' | 'passed'): void {
  const { id } = labStore.get()
  if (id !== null) client().markProgress({ lab: id, progress }).catch(tellFailure)
}

/** A scenario of the open lab. */
export function scenarioNamed(id: string): Scenario | undefined {
  const { scenarios } = labStore.get().contents?.summary.description ?? {}
  return scenarios?.find((scenario) => scenario.id === id)
}

/** Shows a variant, in the file that is open. */
export function showVariant(variant: string): void {
  labStore.set((state) => ({
    variant,
    against: state.against === variant ? null : state.against,
  }))
}

/** The variant after the shown one, around. */
export function showNextVariant(): void {
  const { contents, variant } = labStore.get()
  if (!contents) return
  const all = variantsOf(contents)
  showVariant(all[(all.indexOf(variant) + 1) % all.length]!)
}

/** Shows a file. */
export function showFile(file: string): void {
  labStore.set({ file })
}

/** Compares the shown variant with another; null ends it. */
export function compareWith(against: string | null): void {
  labStore.set({ against })
}

/** The unsaved code of all labs, because the user can leave a lab before its files are saved. */
export const codeDrafts = new Drafts()

/** Identifies a file in {@link codeDrafts}. */
export function draftKey(lab: string, file: string): string {
  return `${lab}/${file}`
}

function saveLater(lab: string, files: Files): void {
  for (const [file, text] of Object.entries(files)) {
    codeDrafts.edit(draftKey(lab, file), text, (baseHash) =>
      client().saveFile({ lab, file, text, baseHash }),
    )
  }
}
let saveTimer: ReturnType<typeof setTimeout> | undefined
const saveAfterMs = 150
function saveSoon(): void {
  clearTimeout(saveTimer)
  saveTimer = setTimeout(() => void flushEdits(), saveAfterMs)
}

/**
 * Takes the text of a file as the reader left it. A key pressed in a shipped variant begins the
 * reader's own code from that variant; nothing shipped ever changes.
 */
export function editFile(file: string, text: string): void {
  const { contents, variant, edits } = labStore.get()
  if (!contents || isLocked({ contents, variant })) return
  // The editor converts the line endings of a reloaded file, which is not an edit by the user.
  const shown = textOf(contents, edits, variant, file)
  if (shown?.replaceAll('\r\n', '\n') === text.replaceAll('\r\n', '\n')) return
  if (file in contents.definition) {
    editDefinition(contents, file, text)
    return
  }
  const begun = variant === mine ? edits : adopted(contents, variant)
  const changed = { ...begun, [file]: text }
  labStore.set({
    edits: changed,
    variant: mine,
    removed: null,
    saving: 'saving',
    ...(variant === mine ? {} : { revision: nextRevision() }),
  })
  saveLater(contents.summary.id, variant === mine ? { [file]: text } : changed)
  saveSoon()
}

/** The same for `lab.ts` and its like, which a lab of the reader's own has once. */
function editDefinition(contents: LabContents, file: string, text: string): void {
  const lab = contents.summary.id
  const definition = { ...contents.definition, [file]: text }
  labStore.set({ contents: { ...contents, definition }, saving: 'saving' })
  definitionStore.set({ lab, files: definition })
  codeDrafts.edit(draftKey(lab, file), text, (baseHash) =>
    client().saveLabFile({ lab, file, text, baseHash }),
  )
  saveSoon()
}

/** True when a key in the shown variant would begin the reader's own code, and may. */
export function mayEdit(state: LabState): boolean {
  if (!state.contents || isLocked(state)) return false
  if (state.file in state.contents.definition) return state.contents.summary.own
  return state.variant === mine || Object.keys(state.edits).length === 0
}

/** Sends what is not yet saved. */
export async function flushEdits(): Promise<void> {
  clearTimeout(saveTimer)
  if (!codeDrafts.hasUnsent()) return
  try {
    await codeDrafts.flush()
    if (!codeDrafts.hasUnsent()) labStore.set({ saving: 'saved' })
  } catch (error) {
    // What a later key has not replaced is tried again with the next key, or by Save now.
    labStore.set({ saving: 'failed' })
    tellFailure(error)
  }
}

/** Takes the reader's file (or all of the lab's) away; {@link undoReset} brings it back. */
export async function reset(file?: string): Promise<void> {
  const { id, edits } = labStore.get()
  if (id === null) return
  await flushEdits()
  await codeDrafts.settled()
  const baseHashes = Object.fromEntries(
    Object.entries(edits).map(([name, text]) => [name, hashText(text)]),
  )
  const which = file === undefined ? { lab: id } : { lab: id, file }
  const { removed } = await client().resetFile({ ...which, baseHashes })
  for (const name of Object.keys(removed)) codeDrafts.accept(draftKey(id, name), null)
  if (labStore.get().id !== id) return
  const left = Object.fromEntries(
    Object.entries(labStore.get().edits).filter(([name]) => file !== undefined && name !== file),
  )
  labStore.set({ edits: left, removed, revision: nextRevision(), saving: 'saved' })
  const said = file ? t('store.isAsShippedAgain', { file }) : t('store.allFilesAreAs')
  tell(said, {
    topic: labTopic,
    action: { label: t('store.undo'), run: undoReset },
  })
}

/** Brings back what the last reset removed. */
export function undoReset(): void {
  const { id, removed, edits } = labStore.get()
  if (!removed || Object.keys(removed).length === 0) return
  labStore.set({
    edits: { ...edits, ...removed },
    removed: null,
    variant: mine,
    revision: nextRevision(),
    saving: 'saving',
  })
  if (id !== null) saveLater(id, removed)
  void flushEdits()
}
