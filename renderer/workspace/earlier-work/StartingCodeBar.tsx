import { type ReactNode, useEffect, useState } from 'react'
import type { ApiParams, ApiResult } from '../../../app/contract/api.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { reloadLabFiles } from '../../base/store/file-sync.ts'
import { type LabState, labNoticeTopic, labStore } from '../../base/store/lab.ts'
import { resetUserEdits } from '../../base/store/reset-edits.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { saveTypedCode } from '../../base/store/save-code.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { useStore } from '../../create-store.ts'
import { FileDiff } from '../consent/FileDiff.tsx'
import '../consent/consent.css'
import './earlier-work.css'

type WorkspaceAddress = ApiParams<'reviewStartingCode'>
type OutdatedFiles = ApiResult<'reviewStartingCode'>['files']

function showsOutdatedCode({ contents, workspace, variant, edits }: LabState): boolean {
  if (variant !== userVariant || Object.keys(edits).length === 0) return false
  return contents?.outdatedWorkspaces?.includes(workspace) ?? false
}

/** Appears above the user's code if its starting code has changed since the first edit. */
export function StartingCodeBar(): ReactNode {
  const isShown = useStore(labStore, showsOutdatedCode)
  const lab = useStore(labStore, (state) => state.id)
  const workspace = useStore(labStore, (state) => state.workspace)
  if (!isShown || lab === null) return null
  return <OutdatedCodeNotice key={`${lab} ${workspace}`} address={{ lab, workspace }} />
}

function OutdatedCodeNotice({ address }: { address: WorkspaceAddress }): ReactNode {
  const [isOpen, setIsOpen] = useState(false)
  const close = (): void => setIsOpen(false)
  return (
    <section className="message-bar" aria-label={t('startingCode.title')}>
      <Icon name="warning" size={14} />
      <p role="status">{t('startingCode.changed')}</p>
      <Button onClick={() => setIsOpen(true)}>{t('startingCode.review')}</Button>
      <Dialog
        open={isOpen}
        onClose={close}
        title={t('startingCode.title')}
        className="starting-code"
      >
        <ChangeReview address={address} onClose={close} />
      </Dialog>
    </section>
  )
}

function ChangeReview(props: { address: WorkspaceAddress; onClose: () => void }): ReactNode {
  const { lab, workspace } = props.address
  const [files, setFiles] = useState<OutdatedFiles>()
  useEffect(() => {
    saveTypedCode()
      .then(() => getRpcClient().reviewStartingCode({ lab, workspace }))
      .then((response) => setFiles(response.files), showError)
  }, [lab, workspace])
  if (files === undefined) return <i className="busy-line" />
  const mergeable = files.filter(({ hasStartingText }) => hasStartingText)
  const unmergeable = files.filter(({ hasStartingText }) => !hasStartingText)
  const conflicts = files.reduce((sum, file) => sum + file.conflicts, 0)
  const choose = (action: () => Promise<void>) => (): void => {
    props.onClose()
    action().then(reloadLabFiles).catch(showError)
  }
  return (
    <>
      <p className="dim">
        {mergeable.length > 0 && t('startingCode.help', { conflicts })}{' '}
        {unmergeable.length > 0 &&
          t('startingCode.notRecorded', { files: unmergeable.map(({ file }) => file).join(', ') })}
      </p>
      <div className="starting-code-diffs">
        {mergeable.length > 0 && (
          <>
            <Diffs title={t('startingCode.ownChanges')} files={mergeable} side="ownChanges" />
            <Diffs title={t('startingCode.labChanges')} files={mergeable} side="labChanges" />
          </>
        )}
        {unmergeable.length > 0 && (
          <Diffs title={t('startingCode.comparison')} files={unmergeable} side="ownChanges" />
        )}
      </div>
      <footer>
        <Button onClick={choose(resetUserEdits)}>{t('startingCode.startOver')}</Button>
        <Button onClick={choose(() => accept(props.address, 'keep', 0))}>
          {t('startingCode.keep')}
        </Button>
        {mergeable.length > 0 && (
          <Button
            weight="primary"
            onClick={choose(() => accept(props.address, 'merge', conflicts))}
          >
            {t('startingCode.merge')}
          </Button>
        )}
      </footer>
    </>
  )
}

function Diffs(props: {
  title: string
  files: OutdatedFiles
  side: 'ownChanges' | 'labChanges'
}): ReactNode {
  const { title, side } = props
  const changed = props.files.filter((file) => file[side].length > 0)
  return (
    <div>
      <b>{title}</b>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scroll area needs keyboard focus */}
      <section className="consent-files" tabIndex={0} aria-label={title}>
        {changed.length === 0 && <p>{t('startingCode.noChanges')}</p>}
        {changed.map((item) => (
          <FileDiff key={item.file} file={{ file: item.file, changes: item[side] }} />
        ))}
      </section>
    </div>
  )
}

async function accept(
  address: WorkspaceAddress,
  action: 'merge' | 'keep',
  conflicts: number,
): Promise<void> {
  // The main process can merge only the text that it has received.
  if (!(await saveTypedCode())) return showNotice(t('earlierWork.hasUnsavedChanges'))
  await getRpcClient().acceptStartingCode({ ...address, action })
  if (action === 'keep') return
  showNotice(`${t('startingCode.merged', { conflicts })} ${t('earlierWork.previousCodeKept')}`, {
    topic: labNoticeTopic,
    isPersistent: conflicts > 0,
  })
}
