/** Holds the open lab: its contents, the user's edits, and the displayed variant and file. */
import type { LabCatalogue, LabContents, LabSummary } from '../../app/contract/api.ts'
import { hashText } from '../../app/formats/text-hash.ts'
import { isModuleFile } from '../../app/lab/lab-files.ts'
import { createStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { FileDraftTracker } from './file-drafts.ts'
import {
  getLabRevisionKey,
  getRevisionParam,
  isRevisionDisplayed,
  labRevisionStore,
} from './lab-revision.ts'
import { isCodeLocked } from './locked-variant.ts'
import { updatePreferences } from './preferences.ts'
import {
  dismissNoticesByTopic,
  getRpcClient,
  showError,
  showNotice,
} from './rpc-client-and-notices.ts'
import {
  customLabDefinitionStore,
  labSupportsSettings,
  resetSettingsForLab,
  type ScenarioDescription,
} from './run-settings.ts'
import type { LabUrlState } from './url-state.ts'
import { flushPendingUserNotes, noteDrafts } from './user-note.ts'
import {
  copyVariantAsEdits,
  type FileTextsByName,
  getVariantFileText,
  isUserAddedModule,
  listCodeFiles,
  listLabVariants,
  listServiceFiles,
  patternVariantName,
  userVariant,
} from './variant-files.ts'

/** The catalogue, or the error that prevented it from loading. */
export const catalogueStore = createStore<{
  catalogue: LabCatalogue | null
  problem: string | null
}>({
  catalogue: null,
  problem: null,
})

export interface LabState {
  /** The ID of the requested lab. */
  id: string | null
  /** Null until the lab has loaded. */
  contents: LabContents | null
  /** The error that prevented the lab from loading. */
  problem: string | null
  /** A built-in variant, or `mine`. */
  variant: string
  file: string
  /** The variant that the displayed one is compared with. */
  comparedVariant: string | null
  edits: FileTextsByName
  /** The files that the last reset removed. The next edit clears this. */
  removed: FileTextsByName | null
  /**
   * Changes whenever text is replaced other than by typing, such as by opening, resetting, or
   * copying a variant.
   */
  revision: number
  saving: 'saved' | 'saving' | 'failed'
}

const closedState: LabState = {
  id: null,
  contents: null,
  problem: null,
  variant: patternVariantName,
  file: '',
  comparedVariant: null,
  edits: {},
  removed: null,
  revision: 0,
  saving: 'saved',
}

/** The topic of notices that are dismissed when another lab opens. */
export const labNoticeTopic = 'lab'

export const labStore = createStore<LabState>(closedState)

let lastRevision = 0
/** Returns a new value for {@link LabState.revision}. */
export function getNextLabRevision(): number {
  lastRevision += 1
  return lastRevision
}

/** Loads the catalogue and subscribes to changes of its labs. */
export async function loadCatalogue(): Promise<void> {
  getRpcClient().on('labChanged', replaceSummary)
  try {
    catalogueStore.set({ catalogue: await getRpcClient().catalogue(), problem: null })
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
  if (contents.revisions?.archived) {
    // The summary describes the current revision, which shares only the user's progress.
    const { progress, solved, edited } = summary
    const shown = { ...contents.summary, progress, solved, edited }
    labStore.set({ contents: { ...contents, summary: shown } })
    return
  }
  // While a custom lab's definition has an error, its last valid description stays in use.
  const description = summary.description ?? contents.summary.description
  labStore.set({ contents: { ...contents, summary: { ...summary, description } } })
  if (summary.description !== null && !labSupportsSettings(summary.description)) {
    resetSettingsForLab(summary.description, { lab: summary.id })
  }
}

/**
 * Opens the lab that a URL specifies. Missing settings default to those of the lab's first
 * scenario.
 */
export async function openLab(address: LabUrlState): Promise<void> {
  const { lab, seed: _, event: __, ...selection } = address
  if (lab === null) {
    labRevisionStore.set({ lab, revisions: undefined })
    return labStore.set(closedState)
  }
  await Promise.all([flushPendingCodeEdits(), flushPendingUserNotes()])
  // A save that is still in flight would keep the loaded text from becoming the base of new edits.
  await Promise.all([codeDrafts.settled(), noteDrafts.settled()])
  if (labStore.get().id !== lab) dismissNoticesByTopic(labNoticeTopic)
  labStore.set({ ...closedState, id: lab })
  let contents: LabContents
  try {
    contents = await getRpcClient().openLab({ lab, ...selection })
  } catch (error) {
    if (labStore.get().id === lab) labStore.set({ problem: (error as Error).message })
    return
  }
  // Another lab may have been requested in the meantime.
  if (labStore.get().id !== lab) return
  showRevision(lab, contents)
  acceptAsBase(lab, contents)
  const scenario = resetSettingsForLab(contents.summary.description, address)
  if (contents.summary.own) customLabDefinitionStore.set({ lab, files: contents.definition })
  const edited = Object.keys(contents.edits).length > 0
  const defaultVariant = edited ? userVariant : (scenario?.variant ?? patternVariantName)
  const requested = address.variant ?? defaultVariant
  labStore.set({
    contents,
    edits: contents.edits,
    saving: contents.unsaved.length > 0 ? 'failed' : 'saved',
    revision: getNextLabRevision(),
    variant: listLabVariants(contents).includes(requested) ? requested : patternVariantName,
    file: listServiceFiles(contents)[0] ?? '',
  })
  updatePreferences({ lastLab: lab })
  markLabProgress('opened')
}

/** Opens a revision of a lab, unless it is already displayed. */
export async function openLabRevision(lab: string, revision: number | 'current'): Promise<void> {
  const isOpen = labStore.get().contents?.summary.id === lab
  if (!isOpen || !isRevisionDisplayed(revision)) await openLab({ lab, revision })
}

function showRevision(lab: string, { revisions }: LabContents): void {
  const before = labRevisionStore.get()
  labRevisionStore.set({ lab, revisions })
  if (before.lab !== lab || before.revisions?.revision === revisions?.revision) return
  // Other stores reset when the lab's ID changes, and another revision needs the same reset.
  dismissNoticesByTopic(labNoticeTopic)
  labStore.set(closedState)
  labStore.set({ id: lab })
}

/** Records the loaded texts as the versions that later edits start from. */
function acceptAsBase(lab: string, contents: LabContents): void {
  for (const file of listCodeFiles(contents, contents.edits, userVariant))
    codeDrafts.accept(getFileDraftKey(lab, file), contents.edits[file])
  for (const [file, text] of Object.entries(contents.definition)) {
    codeDrafts.accept(getFileDraftKey(lab, file), text)
  }
  noteDrafts.accept(lab, contents.ownNote || null)
}

/** Returns whether the displayed variant, the compared one, or the definition has a file. */
function canShowFile(
  { contents, edits, variant, comparedVariant }: LabState,
  file: string,
): boolean {
  if (!contents) return false
  const files = listCodeFiles(contents, edits, variant, comparedVariant ?? variant)
  return files.includes(file) || file in contents.definition
}

/**
 * Applies a change that can remove the displayed file, in which case the first service is shown.
 * Variants can have different modules, so a change of variant is one of them.
 */
export function updateLabFiles(change: Partial<LabState>): void {
  const state = { ...labStore.get(), ...change }
  if (!state.contents || canShowFile(state, state.file)) labStore.set(change)
  else labStore.set({ ...change, file: listServiceFiles(state.contents)[0] ?? '' })
}

/**
 * Replaces the open lab's contents and preserves the user's edits. If the displayed file no longer
 * exists, the first file is shown.
 */
export function replaceLabContents(contents: LabContents): void {
  updateLabFiles({ contents, revision: getNextLabRevision() })
}

/** Stores the last saved text of the user's note, for use by search. */
export function updateCachedUserNote(lab: string, ownNote: string): void {
  labStore.set(({ contents }) =>
    contents?.summary.id === lab ? { contents: { ...contents, ownNote } } : {},
  )
}

/** Advances the progress of the open lab. */
function markLabProgress(progress: 'opened' | 'run' | 'passed'): void {
  const { id } = labStore.get()
  if (id !== null) getRpcClient().markProgress({ lab: id, progress }).catch(showError)
}

export function findOpenLabScenario(id: string): ScenarioDescription | undefined {
  const { scenarios } = labStore.get().contents?.summary.description ?? {}
  return scenarios?.find((scenario) => scenario.id === id)
}

/** Shows the current file in another variant, or the first service if that variant lacks it. */
export function showVariant(variant: string): void {
  const { comparedVariant } = labStore.get()
  updateLabFiles({ variant, comparedVariant: comparedVariant === variant ? null : comparedVariant })
}

/** Shows the next variant, wrapping around at the end. */
export function showNextVariant(): void {
  const { contents, variant } = labStore.get()
  if (!contents) return
  const all = listLabVariants(contents)
  showVariant(all[(all.indexOf(variant) + 1) % all.length]!)
}

/** Shows a file. If the displayed variant lacks that module, a variant that has it is shown. */
export function showLabFile(file: string): void {
  const state = labStore.get()
  const { contents, edits } = state
  if (!contents || !isModuleFile(file) || canShowFile(state, file)) {
    labStore.set({ file })
    return
  }
  const variant = listLabVariants(contents).findLast(
    (variant) => getVariantFileText(contents, edits, variant, file) !== undefined,
  )
  if (variant !== undefined) labStore.set({ file, variant })
}

/** Compares the displayed variant with another one. Null ends the comparison. */
export function setComparedVariant(comparedVariant: string | null): void {
  updateLabFiles({ comparedVariant })
}

/** The unsaved code of all labs, because the user can leave a lab before its files are saved. */
export const codeDrafts = new FileDraftTracker()

/** Identifies a file in {@link codeDrafts}. */
export function getFileDraftKey(lab: string, file: string): string {
  return `${getLabRevisionKey(lab)}/${file}`
}

function saveLater(lab: string, files: FileTextsByName): void {
  const revision = getRevisionParam(lab)
  for (const [file, text] of Object.entries(files)) {
    codeDrafts.edit(getFileDraftKey(lab, file), text, (baseHash) =>
      getRpcClient().saveFile({ lab, ...revision, file, text, baseHash }),
    )
  }
}
let saveTimer: ReturnType<typeof setTimeout> | undefined
const saveAfterMs = 150
function saveSoon(): void {
  clearTimeout(saveTimer)
  saveTimer = setTimeout(() => void flushPendingCodeEdits(), saveAfterMs)
}

/**
 * Records an edit. Editing a built-in variant creates the user's copy from that variant, so
 * built-in code never changes.
 */
export function editFile(file: string, text: string): void {
  const { contents, variant, edits } = labStore.get()
  if (!contents || isCodeLocked({ contents, variant })) return
  // The editor converts the line endings of a reloaded file, which is not an edit by the user.
  const shown = getVariantFileText(contents, edits, variant, file) ?? ''
  if (shown.replaceAll('\r\n', '\n') === text.replaceAll('\r\n', '\n')) return
  if (file in contents.definition) {
    editDefinition(contents, file, text)
    return
  }
  const baseEdits = variant === userVariant ? edits : copyVariantAsEdits(contents, variant)
  const changed = { ...baseEdits, [file]: text }
  labStore.set({
    edits: changed,
    variant: userVariant,
    removed: null,
    saving: 'saving',
    ...(variant === userVariant ? {} : { revision: getNextLabRevision() }),
  })
  saveLater(contents.summary.id, variant === userVariant ? { [file]: text } : changed)
  saveSoon()
}

/** TypeScript treats a file without any import or export as a script instead of a module. */
const createModuleTemplate = (file: string) => `// ${t('editor.importPath', { file })}\nexport {}\n`

/**
 * Adds a module to the user's variant and shows it. If the user has no edits yet, that variant
 * starts from the displayed one, as it does for typing.
 */
export function createModule(file: string): void {
  const state = labStore.get()
  const { contents, variant, edits } = state
  if (!contents || isCodeLocked(state) || isModuleNameTaken(state, file)) return
  const copied = Object.keys(edits).length === 0 ? copyVariantAsEdits(contents, variant) : {}
  const added = { ...copied, [file]: createModuleTemplate(file) }
  labStore.set({
    edits: { ...edits, ...added },
    variant: userVariant,
    file,
    comparedVariant: null,
    removed: null,
    revision: getNextLabRevision(),
    saving: 'saving',
  })
  saveLater(contents.summary.id, added)
  void flushPendingCodeEdits()
}

/** Returns whether {@link createModule} would overwrite a module. */
export function isModuleNameTaken({ contents, edits, variant }: LabState, file: string): boolean {
  if (!contents) return false
  const base = Object.keys(edits).length === 0 ? variant : userVariant
  return listCodeFiles(contents, edits, userVariant, base).includes(file)
}

/**
 * Records an edit to a custom lab's definition file, such as `lab.ts`, which all variants share.
 */
function editDefinition(contents: LabContents, file: string, text: string): void {
  const lab = contents.summary.id
  const definition = { ...contents.definition, [file]: text }
  labStore.set({ contents: { ...contents, definition }, saving: 'saving' })
  customLabDefinitionStore.set({ lab, files: definition })
  codeDrafts.edit(getFileDraftKey(lab, file), text, (baseHash) =>
    getRpcClient().saveLabFile({ lab, file, text, baseHash }),
  )
  saveSoon()
}

/**
 * Returns true if the displayed file is editable. A built-in variant is editable only while the
 * user has no edits that a copy would overwrite.
 */
export function canEditCurrentFile(state: LabState): boolean {
  if (!state.contents || isCodeLocked(state)) return false
  if (state.file in state.contents.definition) return state.contents.summary.own
  return state.variant === userVariant || Object.keys(state.edits).length === 0
}

/** Sends all unsaved edits. */
export async function flushPendingCodeEdits(): Promise<void> {
  clearTimeout(saveTimer)
  if (!codeDrafts.hasUnsent()) return
  try {
    await codeDrafts.flush()
    if (!codeDrafts.hasUnsent()) labStore.set({ saving: 'saved' })
  } catch (error) {
    // The failed text is retried on the next edit or manual save, unless newer text replaces it.
    labStore.set({ saving: 'failed' })
    showError(error)
  }
}

/**
 * Discards the user's edits to one file or to the whole lab, which deletes the modules that the
 * user created. {@link undoUserEditsReset} restores them.
 */
export async function resetUserEdits(file?: string): Promise<void> {
  const { id, contents, edits } = labStore.get()
  if (id === null) return
  const revision = getRevisionParam(id)
  await flushPendingCodeEdits()
  await codeDrafts.settled()
  const baseHashes = Object.fromEntries(
    Object.entries(edits).map(([name, text]) => [name, hashText(text)]),
  )
  const target = file === undefined ? { lab: id } : { lab: id, file }
  const { removed } = await getRpcClient().resetFile({ ...target, ...revision, baseHashes })
  for (const name of Object.keys(removed)) codeDrafts.accept(getFileDraftKey(id, name), null)
  if (labStore.get().id !== id) return
  const remaining = Object.fromEntries(
    Object.entries(labStore.get().edits).filter(([name]) => file !== undefined && name !== file),
  )
  updateLabFiles({ edits: remaining, removed, revision: getNextLabRevision(), saving: 'saved' })
  const deleted = Object.keys(removed).filter(
    (name) => contents !== null && isUserAddedModule(contents, removed, name),
  )
  showNotice(describeReset(file, deleted.length), {
    topic: labNoticeTopic,
    action: { label: t('store.undo'), run: undoUserEditsReset },
  })
}

function describeReset(file: string | undefined, deletedCount: number): string {
  if (file !== undefined) {
    return deletedCount > 0
      ? t('store.moduleDeleted', { file })
      : t('store.isAsShippedAgain', { file })
  }
  return deletedCount > 0
    ? t('store.allFilesResetAndModulesDeleted', { count: deletedCount })
    : t('store.allFilesAreAs')
}

/** Restores the edits that the last reset discarded. */
export function undoUserEditsReset(): void {
  const { id, removed, edits } = labStore.get()
  if (!removed || Object.keys(removed).length === 0) return
  const [first, ...others] = Object.keys(removed)
  updateLabFiles({
    // Deleting a module moved the editor to another file, so undoing that returns to the module.
    ...(others.length === 0 && isModuleFile(first!) ? { file: first! } : {}),
    edits: { ...edits, ...removed },
    removed: null,
    variant: userVariant,
    revision: getNextLabRevision(),
    saving: 'saving',
  })
  if (id !== null) saveLater(id, removed)
  void flushPendingCodeEdits()
}
