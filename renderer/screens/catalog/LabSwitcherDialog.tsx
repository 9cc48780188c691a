import type { ReactNode } from 'react'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { t } from '../../base/i18n/translate.ts'
import { ChallengeList } from './ChallengeList.tsx'
import { LabGrid } from './LabGrid.tsx'

/** A dialog for switching to another lab. `actions` appear above the list. */
export function LabSwitcherDialog(props: {
  open: boolean
  onClose: () => void
  actions: ReactNode
}) {
  const { open, onClose, actions } = props
  return (
    <Dialog open={open} onClose={onClose} title={t('catalogue.labs')} className="labs-sheet">
      <div className="row lab-actions">{actions}</div>
      {open && <LabGrid onChoose={onClose} />}
      {open && <ChallengeList onChoose={onClose} />}
    </Dialog>
  )
}
