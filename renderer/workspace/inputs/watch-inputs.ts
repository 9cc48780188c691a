/** Keeps the state of Send in step with the open lab and the displayed run. */

import { listInputCode } from '../../../app/analysis/inputs/inspect-inputs.ts'
import { selectInputSettings } from '../../../app/model/protocol/input-settings.ts'
import { formatInputTitle, type InputResponse } from '../../../app/model/protocol/user-inputs.ts'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import {
  dismissNoticesByTopic,
  getRpcClient,
  showError,
  showNotice,
} from '../../base/store/rpc-client-and-notices.ts'
import {
  getActiveInputSettings,
  getInputKey,
  getInputWorkspace,
  listActiveInputs,
  loadSavedInputs,
} from '../../base/store/saved-inputs.ts'
import { watchSavedWork } from '../../base/store/watch-saved-work.ts'
import { consentStore, showConsentRequest } from '../consent/consent.ts'
import type { RunState } from '../current-run/run-state.ts'
import { runStore } from '../current-run/run-store.ts'
import { removeInputs } from './send-input.ts'
import { initialSendState, sendStore } from './send-store.ts'

/** The latest response to each input, and the code that gave it. */
const responses = new Map<string, { response: InputResponse; code: string }>()

function recordResponses({ result, spec }: RunState): void {
  const code = JSON.stringify([spec?.variant, spec?.code, spec?.definition])
  const changes = new Map(sendStore.get().changes)
  // Equal inputs share a key, so only the first of them is compared.
  const inputs = new Map(result?.inputs?.toReversed().map((it) => [getInputKey(it), it.response]))
  for (const [key, response] of inputs) {
    const earlier = responses.get(key)
    const isEdited = spec?.code !== undefined
    responses.set(key, { response, code })
    if (earlier === undefined) continue
    const before = earlier.response
    if (before.status !== response.status || before.body !== response.body)
      changes.set(key, { before, isAfterEdit: isEdited && earlier.code !== code })
    else if (earlier.code !== code) changes.delete(key)
  }
  sendStore.set({ changes, hasPlayheadMoved: false })
}

/** An input that never finishes would also end every later run. */
function offerToRemoveInput({ result }: RunState): void {
  dismissNoticesByTopic('unfinished-input')
  const input = result?.error?.input
  if (input === undefined) return
  const saved = listActiveInputs().filter((it) => getInputKey(it.input) === getInputKey(input))
  if (saved.length === 0) return
  showNotice(t('send.neverFinished', { title: formatInputTitle(input) }), {
    action: { label: t('send.removeInput'), run: () => removeInputs(saved) },
    isPersistent: true,
    topic: 'unfinished-input',
  })
}

/** An import can contain another person's SQL and scripts. */
async function loadAndReviewInputs(lab: string): Promise<void> {
  await loadSavedInputs(lab)
  const settings = getActiveInputSettings()
  if (Object.keys(listInputCode(settings)).length === 0) return
  const review = await getRpcClient().reviewCode({ lab, ...selectInputSettings(settings) })
  const files = review.files.filter(({ origin }) => origin === 'run')
  if (files.length > 0 && labStore.get().id === lab && consentStore.get().runRequest === null)
    showConsentRequest({ kind: 'workspace', lab, files })
}

/** Call this once. */
export function watchInputs(): void {
  let owner = ''
  labStore.subscribe(() => {
    const lab = labStore.get().contents?.summary.id
    if (lab === undefined || owner === `${lab} ${getInputWorkspace()}`) return
    owner = `${lab} ${getInputWorkspace()}`
    responses.clear()
    sendStore.set(initialSendState)
    dismissNoticesByTopic('inputs')
    dismissNoticesByTopic('unfinished-input')
    loadAndReviewInputs(lab).catch(showError)
  })
  watchSavedWork({
    kind: 'inputs',
    reload: async () => {
      const lab = labStore.get().contents?.summary.id
      if (lab !== undefined) await loadSavedInputs(lab)
    },
  })
  let previous = runStore.state
  runStore.subscribe(() => {
    const [before, state] = [previous, runStore.state]
    previous = state
    if (state.result !== before.result) {
      recordResponses(state)
      offerToRemoveInput(state)
    } else if (state.nowUs !== before.nowUs && state.rows === before.rows) {
      // The playhead also moves by itself while the rows of a run are indexed.
      sendStore.set({ hasPlayheadMoved: true })
    }
  })
}
