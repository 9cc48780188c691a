import { useEffect, useState } from 'react'
import type { ApiResult, LabContents } from '../../../app/contract/api.ts'
import type { CodeBackup } from '../../../app/contract/code-backups.ts'
import { parseStoredWorkspaceName } from '../../../app/contract/released-workspace-names.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { LoadingText } from '../../base/controls/LoadingState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { saveTypedCode } from '../../base/store/save-code.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { useStore } from '../../create-store.ts'
import { FileDiff } from '../consent/FileDiff.tsx'
import { formatRunTimestamp } from '../run-history/RunListColumns.tsx'
import { codeBackupsStore, getBackupWorkspace, restoreCodeBackup } from './code-backups.ts'
import '../consent/consent.css'
import './code-backups.css'

/** Lists the backups of the open lab's code, and shows what restoring one would change. */
export function CodeBackupsDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  const contents = useStore(labStore, (state) => state.contents)
  return (
    <Dialog open={open} onClose={onClose} title={t('backups.title')} className="code-backups">
      {contents && (
        <BackupBrowser key={contents.summary.id} contents={contents} onClose={onClose} />
      )}
    </Dialog>
  )
}

function BackupBrowser({ contents, onClose }: { contents: LabContents; onClose: () => void }) {
  const lab = contents.summary.id
  const [backups, setBackups] = useState<readonly CodeBackup[]>()
  const [problem, setProblem] = useState<string>()
  const [chosen, setChosen] = useState<CodeBackup>()
  const stage = useStore(codeBackupsStore, (state) => state.stage)
  const workspace = useStore(labStore, (state) => state.workspace)
  useEffect(() => {
    saveTypedCode()
      .then(() => getRpcClient().listCodeBackups({ lab }))
      .then(
        (response) => setBackups(response.backups),
        ({ message }: Error) => setProblem(message),
      )
  }, [lab])
  if (backups === undefined) return <LoadingText problem={problem} />
  const requested = backups.find((backup) =>
    stage === undefined ? getBackupWorkspace(backup) === workspace : backup.stage === stage,
  )
  const selected = chosen ?? requested ?? backups[0]
  const isPassMissing = stage !== undefined && requested === undefined
  return (
    <>
      {isPassMissing && <p>{t('backups.noPassedDesign', { stage })}</p>}
      <p className="dim">{selected ? t('backups.help') : t('backups.empty')}</p>
      {selected && (
        <div className="backup-columns">
          <div role="radiogroup" aria-label={t('backups.list')} className="backup-list">
            {backups.map((backup) => (
              <label key={backup.id}>
                <input
                  type="radio"
                  name="backup"
                  className="hidden-text"
                  checked={backup === selected}
                  onChange={() => setChosen(backup)}
                />
                <b>{describeReason(backup)}</b>
                <time dateTime={backup.at}>{formatRunTimestamp(backup.at)}</time>
                <small>{describeTarget(backup, contents)}</small>
              </label>
            ))}
          </div>
          <BackupPreview key={selected.id} lab={lab} backup={selected} onClose={onClose} />
        </div>
      )}
    </>
  )
}

function BackupPreview(props: { lab: string; backup: CodeBackup; onClose: () => void }) {
  const { lab, backup, onClose } = props
  const [preview, setPreview] = useState<ApiResult<'previewCodeBackup'>>()
  useEffect(() => {
    getRpcClient()
      .previewCodeBackup({ lab, id: backup.id })
      .then(setPreview, ({ message }: Error) => setPreview({ files: [], problems: [message] }))
  }, [lab, backup.id])
  const { files = [], problems = [] } = preview ?? {}
  const restore = () => {
    onClose()
    restoreCodeBackup(lab, backup, findFirstChange(files)).catch(showError)
  }
  return (
    <div className="backup-preview">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scroll area needs keyboard focus */}
      <section className="consent-files" tabIndex={0} aria-label={t('backups.changes')}>
        {problems.map((problem) => (
          <p key={problem} className="failed">
            {problem}
          </p>
        ))}
        {preview && files.length + problems.length === 0 && <p>{t('backups.noChanges')}</p>}
        {files.map((file) => (
          <FileDiff key={file.file} file={file} />
        ))}
      </section>
      <footer>
        <span className="dim">{files.length > 0 && t('backups.legend')}</span>
        <Button onClick={onClose}>{t('backups.cancel')}</Button>
        <Button weight="primary" disabled={files.length === 0} onClick={restore}>
          {t('backups.restore')}
        </Button>
      </footer>
    </div>
  )
}

function findFirstChange([first]: ApiResult<'previewCodeBackup'>['files']):
  | { file: string; line: number }
  | undefined {
  const hunk = first?.changes[0]
  if (first === undefined || hunk === undefined) return undefined
  return { file: first.file, line: hunk.line + hunk.lines.findIndex(({ sign }) => sign !== ' ') }
}

function describeReason({ reason, stage = 1, target, files }: CodeBackup): string {
  const file = files.find((name) => name !== 'lab.ts') ?? ''
  switch (reason) {
    case 'passed':
      return t('backups.passedStage', { stage })
    case 'reset':
      return target === 'answer' ? t('backups.beforeAnswerReset') : t('backups.beforeReset')
    case 'reset-file':
      return t('backups.beforeFileReset', { file })
    case 'delete':
      return t('backups.beforeDelete', { file })
    case 'whiteboard':
      return t('backups.beforeModeChange')
    case 'import':
      return t('backups.beforeImport')
    case 'restore':
      return t('backups.beforeRestore')
    case 'copy':
      return t('backups.beforeCopy')
    case 'merge':
      return t('backups.beforeMerge')
  }
}

function describeTarget(backup: CodeBackup, { summary, challenge }: LabContents): string {
  const { target, exercise } = backup
  const found = summary.description?.exercises.find(({ id }) => id === exercise)
  const subject = parseStoredWorkspaceName(exercise ?? '')
  const variant = subject.kind !== 'exercise' && subject.variant
  return {
    answer: variant
      ? t('editor.editedVariantDescription', { variant: getVariantLabel(variant) })
      : t('exercise.answerTitle', { title: found?.title ?? exercise ?? '' }),
    workspace: challenge ? t('backups.design') : t('backups.labCode'),
    lab: t('backups.labFiles'),
  }[target]
}
