/** Keeps the open lab up to date with changes made in other windows and in external editors. */
import type { FileSaved, LabContents } from '../../app/contract/api.ts'
import { t } from '../i18n/translate.ts'
import { client, tell } from './client.ts'
import { codeDrafts, draftKey, labStore, nextRevision } from './lab.ts'
import { noteDrafts } from './own-note.ts'
import { definitionStore } from './settings.ts'
import { type Files, filesOf } from './variant-files.ts'

/** Reloads files when another window saves them or this one gets the focus; reports conflicts. */
export function watchFiles(): void {
  client().on('fileSaved', (saved) => {
    if (saved.lab === labStore.get().id && !isOwnSave(saved)) void reloadFiles()
  })
  client().on('fileConflict', ({ lab, file, copy, kind }) => {
    const name = kind === 'note' ? t('note.yourNote') : file
    tell(t('store.editConflict', { name, lab, copy }), { stays: true })
    if (lab !== labStore.get().id) return
    // The version that this window is saving may be the one that was replaced.
    void Promise.all([codeDrafts.settled(), noteDrafts.settled()]).then(reloadFiles)
  })
  window.addEventListener('focus', () => void reloadFiles())
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'visible') void reloadFiles()
  })
}

/** The event for a save arrives before the response to it, while the save is still in flight. */
function isOwnSave({ lab, file, kind }: FileSaved): boolean {
  return kind === 'note' ? noteDrafts.isSaving(lab) : codeDrafts.isSaving(draftKey(lab, file))
}

/** Reloads are numbered, so that a slow response cannot replace a newer one. */
let startedReloads = 0
let appliedReload = 0

/** Reads the user's files of the open lab again. A file with unsaved typing stays as it is. */
export async function reloadFiles(): Promise<void> {
  const lab = labStore.get().contents?.summary.id
  if (lab === undefined) return
  const reload = ++startedReloads
  const codeReadAt = codeDrafts.startRead()
  const noteReadAt = noteDrafts.startRead()
  // If the lab is gone or the connection is lost, the window keeps its text, and a save reports it.
  const fresh = await client()
    .openLab({ lab })
    .catch(() => null)
  const { contents, edits: shownEdits, file } = labStore.get()
  if (fresh === null || reload < appliedReload || contents?.summary.id !== lab) return
  appliedReload = reload

  const edits = mergeFiles(lab, shownEdits, fresh.edits, codeReadAt)
  const hasNewNote =
    noteDrafts.accept(lab, fresh.ownNote || null, noteReadAt) && fresh.ownNote !== contents.ownNote
  const withCode = contents.summary.own ? mergeCustomLab(contents, fresh, codeReadAt) : contents
  const hasNewCode = edits !== shownEdits || withCode !== contents
  // Code that another window imported must be locked here too.
  const { needsConsent } = fresh
  if (!hasNewCode && !hasNewNote && needsConsent === contents.needsConsent) return

  const ownNote = hasNewNote ? fresh.ownNote : contents.ownNote
  const merged = { ...withCode, ownNote, needsConsent }
  if (merged.definition !== contents.definition) {
    definitionStore.set({ lab, files: merged.definition })
  }
  const files = filesOf(merged)
  labStore.set({
    contents: merged,
    edits,
    file: files.includes(file) || file in merged.definition ? file : (files[0] ?? ''),
    ...(hasNewCode ? { revision: nextRevision() } : {}),
  })
}

/** Returns `shown` itself if nothing has changed, so that nothing is rendered again. */
function mergeFiles(lab: string, shown: Files, fresh: Files, readAt: number): Files {
  const merged = new Map(Object.entries(shown))
  let hasChanged = false
  for (const file of new Set([...Object.keys(shown), ...Object.keys(fresh)])) {
    const text = fresh[file]
    if (!codeDrafts.accept(draftKey(lab, file), text, readAt) || text === shown[file]) continue
    hasChanged = true
    if (text === undefined) merged.delete(file)
    else merged.set(file, text)
  }
  return hasChanged ? Object.fromEntries(merged) : shown
}

/** In a custom lab, the definition and the files of every variant can change too. */
function mergeCustomLab(shown: LabContents, fresh: LabContents, readAt: number): LabContents {
  const definition = mergeFiles(shown.summary.id, shown.definition, fresh.definition, readAt)
  // The code of an opened replay is a variant that exists only in this window.
  const variants = { ...shown.variants, ...fresh.variants }
  if (JSON.stringify(variants) !== JSON.stringify(shown.variants)) {
    return { ...shown, definition, variants, differs: { ...shown.differs, ...fresh.differs } }
  }
  return definition === shown.definition ? shown : { ...shown, definition }
}
