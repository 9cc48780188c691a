/** Asks the user to approve code from a replay, a card, or an import. */

import type { ApiParams } from '../../../app/contract/api.ts'
import type { FileAwaitingApproval } from '../../../app/contract/consent.ts'
import { selectInputSettings } from '../../../app/model/protocol/input-settings.ts'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { openLab } from '../../base/store/open-lab.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { createStore } from '../../create-store.ts'
import { lessonFollowModeStore } from '../current-run/lesson-follow-mode.ts'
import { removeCustomLab } from '../custom-labs/custom-lab-operations.ts'

export interface ConsentRequest {
  readonly kind: 'replay' | 'card' | 'lab' | 'workspace'
  readonly lab: string
  readonly files: readonly FileAwaitingApproval[]
  /** Continues with whatever needed the approval. */
  readonly onApproved?: () => void
  /** Closes or discards the code. */
  readonly onDeclined?: () => void
}

export const consentStore = createStore<{
  /** The request of a replay or a card. It is shown in preference to `labRequest`. */
  runRequest: ConsentRequest | null
  /** The request for the open lab's imported files. */
  labRequest: ConsentRequest | null
}>({ runRequest: null, labRequest: null })

/** Counts requests, so that a late response cannot restore a request that was withdrawn. */
let generation = 0

export function showConsentRequest(request: ConsentRequest): void {
  generation += 1
  consentStore.set({ runRequest: request })
}

export function withdrawConsentRequest(kind: 'replay' | 'card'): void {
  if (kind === 'card') generation += 1
  if (consentStore.get().runRequest?.kind === kind) consentStore.set({ runRequest: null })
}

/** Calls `start` as soon as the code of a card's run is approved, which it usually already is. */
export function startAfterFlashcardConsent(run: ApiParams<'reviewCode'>, start: () => void): void {
  const { lab, variant, code = {}, definition = {} } = run
  const requestGeneration = ++generation
  const onApproved = () => {
    // A card shows its run only while the lesson controls the panes.
    lessonFollowModeStore.set({ isLeading: true })
    start()
  }
  getRpcClient()
    .reviewCode({
      lab,
      code,
      definition,
      ...selectInputSettings(run),
      ...(variant === undefined ? {} : { variant }),
    })
    .then(({ files }) => {
      if (requestGeneration !== generation) return
      if (files.length === 0) start()
      else showConsentRequest({ kind: 'card', lab, files, onApproved })
    }, showError)
}

export async function approveConsentRequest({
  lab,
  files,
  onApproved,
}: ConsentRequest): Promise<void> {
  const hashes = files.map(({ hash }) => hash)
  // If the approval cannot be saved, it still applies until the app closes.
  await getRpcClient().approveCode({ lab, hashes }).catch(showError)
  if (labStore.get().id !== lab) return
  consentStore.set({ runRequest: null })
  if (labStore.get().contents?.needsConsent) await openLab({ lab })
  onApproved?.()
}

/**
 * Watches the open lab and requests approval for its imported files. Returns an unsubscribe
 * function.
 */
export function watchImportedCode(): () => void {
  let reviewed: string | null = null
  const update = () => {
    const { id, contents } = labStore.get()
    if (consentStore.get().runRequest?.lab !== id) consentStore.set({ runRequest: null })
    // A replay makes its own request, and only for code that can run.
    const lab = contents?.needsConsent && !contents.replay ? contents.summary.id : null
    if (lab === reviewed) return
    reviewed = lab
    consentStore.set({ labRequest: null })
    if (lab === null || contents === null) return
    getRpcClient()
      .reviewCode({ lab })
      .then(({ files }) => {
        if (reviewed !== lab || files.length === 0) return
        consentStore.set({ labRequest: createLabRequest(lab, contents.summary.title, files) })
      }, showError)
  }
  update()
  return labStore.subscribe(update)
}

function createLabRequest(
  lab: string,
  title: string,
  files: readonly FileAwaitingApproval[],
): ConsentRequest {
  if (files.some(({ origin }) => origin === 'lab')) {
    return { kind: 'lab', lab, files, onDeclined: () => void removeCustomLab(lab, title) }
  }
  const onDeclined = () => void discardEdits(lab, files).catch(showError)
  return { kind: 'workspace', lab, files, onDeclined }
}

async function discardEdits(lab: string, files: readonly FileAwaitingApproval[]): Promise<void> {
  const results = await Promise.all(
    files.map(async ({ file, exercise }) => {
      const workspace = { lab, ...(exercise !== undefined && { exercise }) }
      const { removed } = await getRpcClient().resetFile({ ...workspace, file })
      return Object.entries(removed).map(([file, text]) => ({ ...workspace, file, text }))
    }),
  )
  const reopen = async () => {
    if (labStore.get().id === lab) await openLab({ lab })
  }
  const undo = async () => {
    await Promise.all(
      results.flat().map((removed) => getRpcClient().saveFile({ ...removed, baseHash: null })),
    )
    await reopen()
  }
  await reopen()
  showNotice(t('consent.discarded'), {
    action: { label: t('consent.undo'), run: () => void undo().catch(showError) },
  })
}
