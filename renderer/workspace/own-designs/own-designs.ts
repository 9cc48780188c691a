/** Lists, creates, and deletes the user's own designs. */

import type { ApiParams, ApiResult } from '../../../app/contract/api.ts'
import type { OwnDesignSummary } from '../../../app/contract/own-designs.ts'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { formatPageUrlHash } from '../../base/store/main-pages.ts'
import {
  dismissNoticesByTopic,
  getRpcClient,
  showError,
  showNotice,
} from '../../base/store/rpc-client-and-notices.ts'
import { saveTypedCode } from '../../base/store/save-code.ts'
import { createStore } from '../../create-store.ts'
import { chooseBoardFile } from './import-board.ts'

const topic = 'own-designs'

export const ownDesignsStore = createStore<Omit<ApiResult<'listOwnDesigns'>, 'designs'>>({
  deleted: [],
  examples: [],
})

export async function loadOwnDesigns(): Promise<void> {
  const { designs, ...others } = await getRpcClient().listOwnDesigns({})
  ownDesignsStore.set(others)
  catalogueStore.set(({ catalogue }) => ({
    catalogue: catalogue && { ...catalogue, ownDesigns: designs },
  }))
}

let isChanging = false

/** Ignores a change during another one, so that a double click creates one design. */
async function changeDesigns(change: () => Promise<unknown>): Promise<void> {
  if (isChanging) return
  isChanging = true
  dismissNoticesByTopic(topic)
  try {
    if (!(await saveTypedCode())) return showNotice(t('backups.hasUnsavedChanges'))
    await change()
    await loadOwnDesigns()
  } catch (error) {
    showError(error, topic)
  } finally {
    isChanging = false
  }
}

/** Creates a design and opens it. */
export const createOwnDesign = (from: ApiParams<'createOwnDesign'>['from']): Promise<void> =>
  changeDesigns(async () => {
    location.hash = (await getRpcClient().createOwnDesign({ from })).lab
  })

export const restoreOwnDesign = (challenge: string): Promise<void> =>
  changeDesigns(() => getRpcClient().restoreOwnDesign({ challenge }))

export const deleteOwnDesign = ({
  id,
  title,
  isDamaged,
}: Pick<OwnDesignSummary, 'id' | 'title' | 'isDamaged'>): Promise<void> =>
  changeDesigns(async () => {
    await getRpcClient().deleteOwnDesign({ challenge: id })
    location.hash = formatPageUrlHash('design')
    // The host reports where it has kept a damaged file.
    if (isDamaged) return
    const action = { label: t('model.restore'), run: () => void restoreOwnDesign(id) }
    showNotice(t('model.deleted', { title }), { topic, action })
  })

/** An imported board always becomes a new design. */
export function importOwnDesign(): void {
  chooseBoardFile(async (text) => {
    const { parseOwnBoard } = await import('../../../app/design/model/own-challenge.ts')
    parseOwnBoard(text)
    await createOwnDesign({ text })
  })
}
