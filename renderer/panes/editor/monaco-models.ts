/** Holds one Monaco model for each file of each variant of the open lab. */

import { fnv1a } from '../../../app/analysis/formats/fnv1a.ts'
import { labStore } from '../../base/store/lab.ts'
import { getAnsweredExercise } from '../../base/store/workspaces.ts'
import { monaco } from './monaco.ts'
import { createModelUri, parseEditorModelUri } from './typescript/model-uri.ts'

type Model = monaco.editor.ITextModel

const models = new Map<string, { model: Model; revision: number; workspace: string | null }>()
const viewStates = new Map<string, monaco.editor.ICodeEditorViewState | null>()
let lab: string | null = null

const getKey = (variant: string, file: string) => `${variant}/${file}`

function getLanguage(file: string): string {
  if (file.endsWith('.ts')) return 'typescript'
  if (file.endsWith('.proto')) return 'proto'
  return file.endsWith('.md') ? 'markdown' : 'plaintext'
}

/**
 * Disposes the models of the previous lab or workspace, so that Undo cannot bring its text into
 * another one. Call this before requesting a model.
 */
export function switchEditorModelsToLab(id: string): void {
  const exercise = getAnsweredExercise(labStore.get())
  // The language service caches files by URI, so each answer needs a separate folder.
  const suffix = exercise === null ? '' : `.${fnv1a(exercise)}`
  if (lab === id + suffix) return
  for (const { model } of models.values()) model.dispose()
  models.clear()
  viewStates.clear()
  lab = id + suffix
}

/**
 * A file as the stores hold it. `revision` distinguishes text typed in the editor from text set
 * elsewhere.
 */
export interface FileRevision {
  readonly variant: string
  readonly file: string
  readonly text: string
  readonly revision: number
}

/**
 * Returns the model of a file, creating it if necessary. `text` is applied only if the revision
 * differs, because the model is ahead of the stores while the user types and must not be reverted.
 */
export function getEditorModel({ variant, file, text, revision }: FileRevision): Model {
  const key = getKey(variant, file)
  const entry = models.get(key)
  const workspace = variant === 'mine' ? labStore.get().workspace : null
  if (entry) {
    // Undo must not bring the edits of one variant into those of another.
    if (entry.workspace !== workspace) entry.model.setValue(text)
    entry.workspace = workspace
    if (entry.revision !== revision) replaceEditorModelText(entry.model, text)
    entry.revision = revision
    return entry.model
  }
  const uri = createModelUri(lab!, variant, file)
  const model = monaco.editor.createModel(text, getLanguage(file), uri)
  models.set(key, { model, revision, workspace })
  return model
}

/** Gives every file of one variant a current model, so that imports of unopened files resolve. */
export function syncVariantModels(files: readonly FileRevision[]): void {
  for (const file of files) getEditorModel(file)
  const names = files.map(({ file }) => file)
  if (files[0]) disposeRemovedFiles(files[0].variant, names)
  // The definition files share one folder, in which a deleted file must not remain either.
  disposeRemovedFiles('lab', Object.keys(labStore.get().contents?.definition ?? {}))
}

/**
 * Disposes the models of files that a variant no longer has. Otherwise, imports of a deleted
 * module would still resolve, and its type errors would still be listed.
 */
function disposeRemovedFiles(variant: string, files: readonly string[]): void {
  for (const [key, { model }] of models) {
    const source = parseEditorModelUri(model.uri)
    if (source?.variant !== variant) continue
    if (files.includes(source.file) || model.isAttachedToEditor()) continue
    viewStates.delete(model.uri.path)
    models.delete(key)
    model.dispose()
  }
}

/** Records that a model already contains the text of a revision. */
export function setEditorModelRevision(variant: string, file: string, revision: number): void {
  const entry = models.get(getKey(variant, file))
  if (!entry) return
  entry.revision = revision
  if (variant === 'mine') entry.workspace = labStore.get().workspace
}

/** Replaces the text as one undoable edit. Does nothing if the text is unchanged. */
export function replaceEditorModelText(model: Model, text: string): void {
  if (model.getValue() === text) return
  model.pushStackElement()
  model.pushEditOperations([], [{ range: model.getFullModelRange(), text }], () => null)
  model.pushStackElement()
}

export function saveEditorViewState(
  model: Model,
  view: monaco.editor.ICodeEditorViewState | null,
): void {
  viewStates.set(model.uri.path, view)
}

export function getEditorViewState(model: Model): monaco.editor.ICodeEditorViewState | null {
  return viewStates.get(model.uri.path) ?? null
}
