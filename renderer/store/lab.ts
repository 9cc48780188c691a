/** Holds the open lab: its contents, the user's edits, and the displayed variant and file. */

import type { LabCatalogue, LabContents, LabSummary } from '../../app/contract/api.ts'
import { hashText } from '../../app/formats/text-hash.ts'
import { isModuleFile } from '../../app/lab/lab-files.ts'
import { createStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { editsLabDirectly, findCustomLabPath, withLabFiles } from './custom-lab-files.ts'
import { listUnstoredDesignFiles } from './design-files.ts'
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
import {
  findExerciseCode,
  getWorkspaceEdits,
  getWorkspaceParam,
  isEnvironmentFile,
  selectWorkspace,
  type WorkspaceState,
  withWorkspaceEdits,
} from './workspaces.ts'

/** The catalogue, or the error that prevented it from loading. */
export const catalogueStore = createStore<{
  catalogue: LabCatalogue | null
  problem: string | null
}>({
  catalogue: null,
  problem: null,
})

export interface LabState extends WorkspaceState {
  /** The ID of the requested lab. */
  id: string | null
  /** The error that prevented the lab from loading. */
  problem: string | null
  /** A built-in variant, or `mine`. */
  variant: string
  file: string
  /** True after the user has chosen or edited a file. The playhead then opens no other file. */
  isFilePinned: boolean
  /** The variant that the displayed one is compared with. */
  comparedVariant: string | null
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
  isFilePinned: false,
  comparedVariant: null,
  exercise: null,
  edits: {},
  removed: null,
  revision: 0,
  saving: 'saved',
}

/** The topic of notices that are dismissed when another lab opens. */
export const labNoticeTopic = 'lab'

/** The topic of save errors, which are dismissed when a later save succeeds. */
const saveNoticeTopic = 'save'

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

/** The workspace that was active when the user left each revision of a lab. */
const lastWorkspaces = new Map<string, string | null>()

/**
 * Opens the lab that a URL specifies. Missing settings default to those of the lab's first
 * scenario.
 */
export async function openLab(address: LabUrlState): Promise<void> {
  const { lab, seed: _, event: __, exercise, ...selection } = address
  const left = labStore.get()
  if (left.contents) lastWorkspaces.set(getLabRevisionKey(left.contents.summary.id), left.exercise)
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
    contents = await getRpcClient().openLab({
      lab,
      ...(exercise === undefined ? selection : { revision: selection.revision }),
    })
  } catch (error) {
    if (labStore.get().id === lab) labStore.set({ problem: (error as Error).message })
    return
  }
  // Another lab may have been requested in the meantime.
  if (labStore.get().id !== lab) return
  showRevision(lab, contents)
  acceptAsBase(lab, contents)
  // An address that names a variant describes the view completely.
  const lastWorkspace = address.variant ? null : lastWorkspaces.get(getLabRevisionKey(lab))
  const workspace = selectWorkspace(contents, exercise ?? lastWorkspace)
  const scenario = resetSettingsForLab(contents.summary.description, {
    ...address,
    exercise: workspace.exercise ?? undefined,
  })
  if (contents.summary.own) customLabDefinitionStore.set({ lab, files: contents.definition })
  const edited = workspace.exercise !== null || Object.keys(contents.edits).length > 0
  const fallbackVariant = contents.challenge ? userVariant : patternVariantName
  const defaultVariant = edited ? userVariant : (scenario?.variant ?? patternVariantName)
  const requested = address.variant ?? defaultVariant
  labStore.set({
    ...workspace,
    saving: contents.unsaved.length > 0 ? 'failed' : 'saved',
    revision: getNextLabRevision(),
    variant: listLabVariants(workspace.contents).includes(requested) ? requested : fallbackVariant,
    file: getDefaultFile(workspace),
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
  for (const workspace of [null, ...(contents.exerciseCode ?? []).map((code) => code.exercise)]) {
    const { contents: shown, edits } = selectWorkspace(contents, workspace)
    for (const file of listCodeFiles(shown, edits, userVariant))
      codeDrafts.accept(getFileDraftKey(lab, file, workspace), edits[file])
  }
  for (const [file, text] of Object.entries(contents.definition)) {
    codeDrafts.accept(getFileDraftKey(lab, file), text)
  }
  noteDrafts.accept(lab, contents.ownNote || null)
}

/** Returns the first editable file of the active exercise, or else the first service. */
export function getDefaultFile({ contents, exercise }: WorkspaceState): string {
  if (contents === null) return ''
  return (
    findExerciseCode(contents, exercise)?.editable[0] ?? listServiceFiles(contents)[0] ?? 'lab.ts'
  )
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
 * The variants of a custom lab can be deleted, and they share files that the user edits. A
 * challenge never shows its starting design.
 */
function adjustVariants(change: Partial<LabState>): Partial<LabState> {
  const { contents, variant, comparedVariant } = { ...labStore.get(), ...change }
  if (contents?.challenge && variant === patternVariantName) return { variant: userVariant }
  if (!contents?.summary.own) return {}
  const variants = listLabVariants(contents)
  return {
    ...(('variant' in change || 'comparedVariant' in change) && { revision: getNextLabRevision() }),
    ...(!variants.includes(variant) && { variant: patternVariantName }),
    ...(!variants.includes(comparedVariant ?? variant) && { comparedVariant: null }),
  }
}

/**
 * Applies a change that can remove the displayed file, in which case the default file is shown.
 * Variants can have different modules, so a change of variant is one of them.
 */
export function updateLabFiles(requested: Partial<LabState>): void {
  const change = { ...requested, ...adjustVariants(requested) }
  const state = { ...labStore.get(), ...change }
  if (!state.contents || canShowFile(state, state.file)) labStore.set(change)
  else {
    // An editable module can exist only in the starting code.
    const candidates = [getDefaultFile(state), ...listServiceFiles(state.contents), 'lab.ts']
    labStore.set({ ...change, file: candidates.find((file) => canShowFile(state, file)) ?? '' })
  }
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
    labStore.set({ file, isFilePinned: true })
    return
  }
  const variant = listLabVariants(contents).findLast(
    (variant) => getVariantFileText(contents, edits, variant, file) !== undefined,
  )
  if (variant !== undefined) updateLabFiles({ file, variant, isFilePinned: true })
}

/** Compares the displayed variant with another one. Null ends the comparison. */
export function setComparedVariant(comparedVariant: string | null): void {
  updateLabFiles({ comparedVariant })
}

/** The unsaved code of all labs, because the user can leave a lab before its files are saved. */
export const codeDrafts = new FileDraftTracker()

/** Identifies a file in {@link codeDrafts}. */
export function getFileDraftKey(lab: string, file: string, exercise: string | null = null): string {
  return JSON.stringify([getLabRevisionKey(lab), exercise, file])
}

/** Queues files of the active workspace for saving. */
function saveLater(lab: string, files: FileTextsByName): void {
  const { exercise } = labStore.get()
  const target = { lab, ...getRevisionParam(lab), ...getWorkspaceParam(exercise) }
  for (const [file, text] of Object.entries(files)) {
    codeDrafts.edit(getFileDraftKey(lab, file, exercise), text, (baseHash) =>
      getRpcClient().saveFile({ ...target, file, text, baseHash }),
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
 * Records an edit. Editing a variant of a shipped lab creates the user's copy from that variant, so
 * shipped code never changes. The files of a custom lab are changed directly.
 */
export function editFile(file: string, text: string): void {
  const { contents, variant, edits } = labStore.get()
  if (!contents || isCodeLocked({ contents, variant })) return
  // The editor converts the line endings of a reloaded file, which is not an edit by the user.
  const shown = getVariantFileText(contents, edits, variant, file) ?? ''
  if (shown.replaceAll('\r\n', '\n') === text.replaceAll('\r\n', '\n')) return
  labStore.set({ isFilePinned: true })
  const isDirect = editsLabDirectly(labStore.get())
  const path =
    file in contents.definition ? file : isDirect && findCustomLabPath(contents, variant, file)
  if (path) {
    labStore.set(queueLabFiles(contents, { [path]: text }))
    return
  }
  if (isProtectedByExercise(labStore.get(), file)) return
  const baseEdits = variant === userVariant ? edits : copyVariantAsEdits(contents, variant)
  const added = { ...listUnstoredDesignFiles(contents, baseEdits), [file]: text }
  const changed = { ...baseEdits, ...added }
  labStore.set({
    edits: changed,
    variant: userVariant,
    removed: null,
    saving: 'saving',
    ...(variant === userVariant ? {} : { revision: getNextLabRevision() }),
  })
  saveLater(contents.summary.id, variant === userVariant ? added : changed)
  saveSoon()
}

/** Writes files of the user's variant, other than by typing. That variant must be displayed. */
export function replaceUserFiles(files: FileTextsByName): void {
  const { contents, variant, edits } = labStore.get()
  if (!contents || variant !== userVariant || isCodeLocked({ contents, variant })) return
  const added = { ...listUnstoredDesignFiles(contents, edits), ...files }
  labStore.set({
    edits: { ...edits, ...added },
    removed: null,
    revision: getNextLabRevision(),
    saving: 'saving',
  })
  saveLater(contents.summary.id, added)
  saveSoon()
}

/** While an answer is active, only its own editable files and modules can change. */
function isProtectedByExercise(state: LabState, file: string): boolean {
  if (state.exercise === null) return false
  return state.variant !== userVariant || isEnvironmentFile(state, file)
}

/** Returns whether an edit would start the user's variant as a copy of the displayed one. */
function startsFromDisplayedVariant({ exercise, edits }: LabState): boolean {
  return exercise === null && Object.keys(edits).length === 0
}

/** TypeScript treats a file without any import or export as a script instead of a module. */
export const createModuleTemplate = (file: string): string =>
  `// ${t('editor.importPath', { file })}\nexport {}\n`

/**
 * Adds a module to the user's variant and shows it. If the user has no edits yet, that variant
 * starts from the displayed one, as it does for typing.
 */
export function createModule(file: string): void {
  const state = labStore.get()
  const { contents, variant, edits } = state
  if (!contents || isCodeLocked(state) || isModuleNameTaken(state, file)) return
  if (editsLabDirectly(state)) {
    replaceLabFiles({ [`services/${file}`]: createModuleTemplate(file) })
    showLabFile(file)
    return
  }
  const copied = startsFromDisplayedVariant(state) ? copyVariantAsEdits(contents, variant) : {}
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

/** Returns whether {@link createModule} would overwrite a module or hide a read-only one. */
export function isModuleNameTaken(state: LabState, file: string): boolean {
  const { contents, edits, variant } = state
  if (!contents) return false
  // An import of `./lib/load` prefers `lib/load.ts` to `lib/load/index.ts`.
  if (isEnvironmentFile(state, file.replace(/\.ts$/, '/index.ts'))) return true
  const base = startsFromDisplayedVariant(state) || editsLabDirectly(state) ? variant : userVariant
  return listCodeFiles(contents, edits, userVariant, base).includes(file)
}

/**
 * Records changes to the files of the open custom lab, by path. Null deletes a file. Returns the
 * state that shows the changes.
 */
function queueLabFiles(
  contents: LabContents,
  changes: Readonly<Record<string, string | null>>,
): Partial<LabState> {
  const lab = contents.summary.id
  const definition = { ...contents.definition }
  for (const [file, text] of Object.entries(changes)) {
    if (text === null) delete definition[file]
    else definition[file] = text
    codeDrafts.edit(getFileDraftKey(lab, file), text, (baseHash) =>
      getRpcClient().saveLabFile({ lab, file, text, baseHash }),
    )
  }
  customLabDefinitionStore.set({ lab, files: definition })
  saveSoon()
  return { contents: withLabFiles(contents, definition), saving: 'saving' }
}

/** Writes or deletes files of the open custom lab, other than by typing. */
export function replaceLabFiles(changes: Readonly<Record<string, string | null>>): void {
  const { contents } = labStore.get()
  if (!contents || Object.keys(changes).length === 0) return
  updateLabFiles({ ...queueLabFiles(contents, changes), revision: getNextLabRevision() })
}

/** Shows the user's variant. If it has no edits yet, it starts as a copy of the displayed one. */
export function copyVariantToUserEdits(): void {
  const state = labStore.get()
  const { contents, variant } = state
  if (!contents || isCodeLocked(state) || !startsFromDisplayedVariant(state)) return
  const edits = copyVariantAsEdits(contents, variant)
  updateLabFiles({ edits, variant: userVariant, revision: getNextLabRevision() })
  saveLater(contents.summary.id, edits)
  saveSoon()
}

/**
 * Drops the unsaved edits of services that a custom lab no longer has. Saving them can never
 * succeed, so every later save would be reported as failed.
 */
export function discardDraftsOfRemovedServices(): void {
  const { contents, edits, exercise } = labStore.get()
  if (!contents) return
  const files = listCodeFiles(contents, edits, userVariant)
  const keys = Object.keys(edits)
    .filter((file) => !files.includes(file))
    .map((file) => getFileDraftKey(contents.summary.id, file, exercise))
    .filter((key) => codeDrafts.hasUnsent(key))
  for (const key of keys) codeDrafts.discard(key)
  if (keys.length > 0) markSavedIfComplete()
}

function markSavedIfComplete(): void {
  if (codeDrafts.hasUnsent()) return
  labStore.set({ saving: 'saved' })
  dismissNoticesByTopic(saveNoticeTopic)
}

/**
 * Returns true if the displayed file is editable. A built-in variant is editable only while the
 * user has no edits that a copy would overwrite.
 */
export function canEditCurrentFile(state: LabState): boolean {
  if (!state.contents || isCodeLocked(state)) return false
  if (state.file in state.contents.definition) return state.contents.summary.own
  if (isProtectedByExercise(state, state.file)) return false
  if (editsLabDirectly(state)) return true
  if (state.contents.challenge) return state.variant === userVariant
  return state.variant === userVariant || Object.keys(state.edits).length === 0
}

/** Sends all unsaved edits. */
export async function flushPendingCodeEdits(): Promise<void> {
  clearTimeout(saveTimer)
  if (!codeDrafts.hasUnsent()) return
  try {
    await codeDrafts.flush()
    markSavedIfComplete()
  } catch (error) {
    // The failed text is retried on the next edit or manual save, unless newer text replaces it.
    labStore.set({ saving: 'failed' })
    showError(error, saveNoticeTopic)
    discardDraftsOfRemovedServices()
  }
}

/**
 * Discards the user's edits to one file or to the active workspace, which deletes the modules that
 * the user created. {@link undoUserEditsReset} restores them.
 */
export async function resetUserEdits(file?: string): Promise<void> {
  const { id, contents, edits, exercise } = labStore.get()
  if (id === null) return
  const workspace = { ...getRevisionParam(id), ...getWorkspaceParam(exercise) }
  await flushPendingCodeEdits()
  await codeDrafts.settled()
  const baseHashes = Object.fromEntries(
    Object.entries(edits).map(([name, text]) => [name, hashText(text)]),
  )
  const target = file === undefined ? { lab: id } : { lab: id, file }
  const { removed } = await getRpcClient().resetFile({ ...target, ...workspace, baseHashes })
  for (const name of Object.keys(removed))
    codeDrafts.accept(getFileDraftKey(id, name, exercise), null)
  const state = labStore.get()
  if (state.id !== id) return
  const remaining = Object.fromEntries(
    Object.entries(getWorkspaceEdits(state, exercise)).filter(
      ([name]) => file !== undefined && name !== file,
    ),
  )
  if (state.exercise !== exercise) {
    labStore.set({
      contents: state.contents && withWorkspaceEdits(state.contents, exercise, remaining),
    })
    return
  }
  updateLabFiles({ edits: remaining, removed, revision: getNextLabRevision(), saving: 'saved' })
  const deleted = Object.keys(removed).filter(
    (name) => contents !== null && isUserAddedModule(contents, removed, name),
  )
  const isAnswerReset = exercise !== null && file === undefined
  showNotice(
    isAnswerReset
      ? t('store.answerReset', { count: deleted.length })
      : describeReset(file, deleted.length),
    {
      topic: labNoticeTopic,
      action: { label: t('store.undo'), run: undoUserEditsReset },
    },
  )
}

function describeReset(file: string | undefined, deletedCount: number): string {
  if (file !== undefined) {
    return deletedCount > 0 ? t('store.moduleDeleted', { file }) : t('store.fileReset', { file })
  }
  return deletedCount > 0
    ? t('store.allFilesResetAndModulesDeleted', { count: deletedCount })
    : t('store.allFilesReset')
}

/** Restores the edits that the last reset discarded. */
export function undoUserEditsReset(): void {
  const state = labStore.get()
  const { id, edits } = state
  // A reset also removes copies of read-only files that another editor put into an answer.
  const removed = Object.fromEntries(
    Object.entries(state.removed ?? {}).filter(([file]) => !isEnvironmentFile(state, file)),
  )
  if (Object.keys(removed).length === 0) return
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
