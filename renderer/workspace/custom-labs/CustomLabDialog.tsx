import { useState } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import { runCommand } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import { removeCustomLab, renameCustomLab } from './custom-lab-operations.ts'
import './custom-lab.css'

const Parts = createLazyComponent(async () => (await import('./LabParts.tsx')).LabParts)

/** A dialog for renaming a custom lab, managing its parts, and removing it. */
export function CustomLabDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  const contents = useStore(labStore, (state) => (open ? state.contents : null))
  return (
    <Dialog open={open} onClose={onClose} title={t('own.yourLab')} className="own-lab">
      {contents?.summary.own && <DialogContent contents={contents} onClose={onClose} />}
    </Dialog>
  )
}

function DialogContent({ contents, onClose }: { contents: LabContents; onClose: () => void }) {
  const { id, title } = contents.summary
  return (
    <>
      <TitleForm lab={id} title={title} />
      {contents.needsConsent ? <p>{t('consent.readOnly')}</p> : <Parts contents={contents} />}
      <RemoveLabFooter
        title={title}
        onRemove={() => void removeCustomLab(id, title).then(onClose)}
      />
    </>
  )
}

function TitleForm({ lab, title }: { lab: string; title: string }) {
  const [text, setText] = useState(title)
  const canRename = text.trim() !== '' && text !== title
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        if (canRename) void renameCustomLab(lab, text.trim())
      }}
    >
      <label>
        {t('own.title')}
        <input
          className="field"
          value={text}
          maxLength={120}
          onChange={({ target }) => setText(target.value)}
          data-first-focus
        />
      </label>
      <Button type="submit" disabled={!canRename}>
        {t('own.rename')}
      </Button>
    </form>
  )
}

/** Asks for confirmation before it removes the lab. */
function RemoveLabFooter({ title, onRemove }: { title: string; onRemove: () => void }) {
  const [isConfirming, setConfirming] = useState(false)
  if (!isConfirming) {
    return (
      <footer>
        <Button weight="quiet" icon="copy" onClick={() => runCommand('copy-lab')}>
          {t('own.copyLab')}
        </Button>
        <Button weight="quiet" icon="trash" onClick={() => setConfirming(true)}>
          {t('own.deleteLab')}
        </Button>
      </footer>
    )
  }
  return (
    <footer>
      <span>{t('own.confirmDelete', { title })}</span>
      <Button weight="bad" autoFocus onClick={onRemove}>
        {t('own.delete')}
      </Button>
      <Button weight="quiet" onClick={() => setConfirming(false)}>
        {t('own.cancel')}
      </Button>
    </footer>
  )
}
