/** Tells the user about conflicts, and about failed saves that have since succeeded. */
import type { FileSaveConflictEvent } from '../../../app/contract/api.ts'
import { t } from '../i18n/translate.ts'
import { findLabTitle } from './catalog.ts'
import { closeNotice, getRpcClient, noticeStore, showNotice } from './rpc-client-and-notices.ts'

export function reportSaveOutcomes(): void {
  getRpcClient().on('fileConflict', (conflict) =>
    showNotice(describeConflict(conflict), { isPersistent: true }),
  )
  getRpcClient().on('saveRecovered', ({ path, name }) => {
    const failures = noticeStore.get().notices.filter(({ detail }) => detail === path)
    for (const notice of failures) closeNotice(notice)
    if (failures.length > 0) showNotice(t('store.saveRecovered', { name }))
  })
}

export function describeConflict({ lab, file, copy, kind }: FileSaveConflictEvent): string {
  const title = findLabTitle(lab) ?? lab
  switch (kind) {
    case undefined:
    case 'lab':
      return t('store.editConflict', { name: file, lab, copy })
    case 'note':
      return t('store.editConflict', { name: t('note.yourNote'), lab, copy })
    case 'mark':
      return t('highlights.conflict', { copy })
    case 'race':
      return t('races.conflict', { file, copy })
    case 'board':
      return t('store.boardConflict', { title })
    case 'debrief':
    case 'interview':
      return t('store.recordConflict', { kind, title, copy })
    default:
      return t('store.entryConflict', { kind, copy })
  }
}
