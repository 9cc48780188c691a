import { useEffect, useState } from 'react'
import { formatNotebookUrlHash } from '../../../app/content/notebook/notebook-url.ts'
import type { ApiResult } from '../../../app/contract/api.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { useWorkVersion } from '../../base/store/watch-saved-work.ts'
import { DeleteCopiesDialog } from '../../workspace/notes/DeleteCopiesDialog.tsx'
import { chooseNotes } from '../../workspace/notes/open-notes.ts'
import {
  type ListedNotebook,
  removeNotes,
  saveNotesState,
} from '../../workspace/notes/remove-notes.ts'

/** Lists the learner's notebooks, and opens another one. */
export function OwnNotes() {
  const [{ notebooks, keptCopies }, setListed] = useState<ApiResult<'listNotebooks'>>({
    notebooks: [],
    keptCopies: [],
  })
  const [warning, setWarning] = useState<{ notebook: ListedNotebook; files: string[] } | null>(null)
  const load = async () => setListed(await getRpcClient().listNotebooks({}))
  const version = useWorkVersion('notebooks')
  useEffect(() => void load().catch(showError), [version])
  const getState = ({ id }: ListedNotebook) =>
    keptCopies.some((kept) => kept.id === id) ? 'kept' : 'listed'
  const remove = async (notebook: ListedNotebook): Promise<void> => {
    const { files } = await getRpcClient().listOnlyCopies({ notebook: notebook.id })
    if (files.length > 0) setWarning({ notebook, files })
    else await removeNotes(notebook, getState(notebook), load)
  }
  return (
    <section className="own-notes" aria-label={t('notebook.label')}>
      <div className="row">
        <div className="grow">
          <b>{t('notebook.open')}</b>
          <p>{t('notebook.openHelp')}</p>
        </div>
        <Button onClick={() => chooseNotes(false).catch(showError)}>{t('notebook.file')}</Button>
        <Button onClick={() => chooseNotes(true).catch(showError)}>{t('notebook.folder')}</Button>
      </div>
      {notebooks.map(({ id, name }) => (
        <div key={id} className="row">
          <a className="grow cut" href={formatNotebookUrlHash(id)}>
            {name}
          </a>
          <IconButton
            icon="cross"
            label={t('notebook.remove', { name })}
            onClick={() => remove({ id, name }).catch(showError)}
          />
        </div>
      ))}
      {keptCopies.map((notebook) => (
        <div key={notebook.id} className="row kept-copy">
          <p>{t('notebook.keptCopy', { name: notebook.name })}</p>
          <Button
            weight="quiet"
            onClick={() => saveNotesState(notebook, 'listed').then(load).catch(showError)}
          >
            {t('notebook.restore')}
          </Button>
          <Button onClick={() => remove(notebook).catch(showError)}>
            {t('notebook.deleteCopies', { count: 1 })}
          </Button>
        </div>
      ))}
      {warning && (
        <DeleteCopiesDialog
          files={warning.files}
          onDelete={() => removeNotes(warning.notebook, getState(warning.notebook), load)}
          onClose={() => setWarning(null)}
        />
      )}
    </section>
  )
}
