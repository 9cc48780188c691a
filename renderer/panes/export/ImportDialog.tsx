/** The dialog for the preview, progress, and result of an import, and for an incomplete export. */
import { type ReactNode, useEffect, useRef, useState } from 'react'
import type {
  FileSkipReason,
  ImportConflictChoice,
  ImportedFileChange,
  ImportSummary,
  SkippedFile,
} from '../../../app/contract/import-export.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import { ImportConflicts } from './ImportConflicts.tsx'
import {
  applyImport,
  closeImportExportDialog,
  type ImportExportStep,
  type ImportResult,
  importExportStore,
} from './import-export.ts'
import './import-dialog.css'

export function ImportExportDialog() {
  const transfer = useStore(importExportStore, (state) => state.transfer)
  const fileName = useStore(importExportStore, (state) => state.fileName)
  const title = transfer?.step === 'exported' ? t('data.exportTitle') : t('data.importTitle')
  return (
    <Dialog
      open={transfer !== null}
      onClose={closeImportExportDialog}
      title={title}
      className="data-dialog"
    >
      {transfer && <Step key={transfer.step} transfer={transfer} fileName={fileName} />}
    </Dialog>
  )
}

function Step({ transfer, fileName }: { transfer: ImportExportStep; fileName: string }) {
  switch (transfer.step) {
    case 'reading':
    case 'writing': {
      const { step, done, total } = transfer
      const isReading = step === 'reading'
      const label = isReading ? t('data.reading', { fileName }) : t('data.writing', { done, total })
      return (
        <Page closeLabel={isReading ? t('data.cancel') : t('data.stop')}>
          <p role="status">{label}</p>
          <progress aria-label={label} value={done} max={Math.max(total, 1)} />
        </Page>
      )
    }
    case 'invalid':
      return (
        <Page closeLabel={t('controls.close')}>
          <div role="alert">
            <p className="data-problem">{t('data.invalid', { fileName })}</p>
            <p>{transfer.message}</p>
          </div>
        </Page>
      )
    case 'preview':
      return <Preview preview={transfer} fileName={fileName} />
    case 'result':
      return <Result result={transfer} />
    case 'exported':
      return (
        <Page closeLabel={t('controls.close')}>
          <p>{t('data.exportedWithout', { fileName, count: transfer.omitted.length })}</p>
          <SkippedList label={t('data.omitted')} files={transfer.omitted} />
        </Page>
      )
  }
}

/** Each step replaces the buttons, so it moves the focus to the one that changes nothing. */
function Page(props: { closeLabel: string; action?: ReactNode; children: ReactNode }) {
  const close = useRef<HTMLButtonElement>(null)
  useEffect(() => close.current?.focus(), [])
  return (
    <>
      <div className="data-body">{props.children}</div>
      <div className="data-actions">
        <Button ref={close} data-first-focus onClick={closeImportExportDialog}>
          {props.closeLabel}
        </Button>
        {props.action}
      </div>
    </>
  )
}

const countChanges = ({ files }: ImportSummary): number =>
  files.filter(({ action }) => action !== 'unchanged').length

function Preview({ preview, fileName }: { preview: ImportSummary; fileName: string }) {
  const count = countChanges(preview)
  const conflicts = preview.files.filter(({ hasConflict }) => hasConflict)
  const [choices, setChoices] = useState<Readonly<Record<string, ImportConflictChoice>>>(() =>
    Object.fromEntries(conflicts.map(({ file }) => [file, 'keep'])),
  )
  const withCode = preview.files.filter(({ hasCode }) => hasCode).length
  const overwrites = preview.files.some(({ action }) => ['merged', 'replaced'].includes(action))
  const action = count > 0 && (
    <Button weight="primary" onClick={() => void applyImport(preview, choices)}>
      {Object.values(choices).includes('keep') ? t('data.importRest') : t('data.import', { count })}
    </Button>
  )
  return (
    <Page closeLabel={count > 0 ? t('data.cancel') : t('controls.close')} action={action}>
      <p role="status">{t('data.preview', { fileName, count })}</p>
      {overwrites && <p>{t('data.willBackUp')}</p>}
      {count > 0 && (
        <>
          <p>{withCode > 0 ? t('data.hasCode', { count: withCode }) : t('data.hasNoCode')}</p>
          <p className="dim">{t.rich('data.otherUser', { code: (text) => <code>{text}</code> })}</p>
        </>
      )}
      {conflicts.length > 0 && (
        <ImportConflicts {...{ conflicts, choices }} onChange={setChoices} />
      )}
      <Summary
        summary={{ ...preview, files: preview.files.filter(({ hasConflict }) => !hasConflict) }}
      />
    </Page>
  )
}

function Result({ result }: { result: ImportResult }) {
  const { rejected, remaining, backupFolder, error } = result
  return (
    <Page closeLabel={t('data.reload')}>
      <div role="status">
        <p>{t('data.imported', { count: countChanges(result) })}</p>
        {rejected.length > 0 && (
          <p className="data-problem">{t('data.someRejected', { count: rejected.length })}</p>
        )}
        {remaining > 0 && <p className="data-problem">{t('data.stopped', { count: remaining })}</p>}
        {error !== null && <p>{error}</p>}
      </div>
      {backupFolder !== null && (
        <p>
          {t('data.backupFolder')} <code className="data-path">{backupFolder}</code>
        </p>
      )}
      <Summary summary={result} />
    </Page>
  )
}

function Summary({ summary }: { summary: ImportSummary }) {
  const listRows = (matches: (change: ImportedFileChange) => boolean | undefined) =>
    summary.files
      .filter(matches)
      .map(({ file, hasCode }) => ({ file, note: hasCode ? t('data.containsCode') : '' }))
  const labels: readonly (readonly [ImportedFileChange['action'], string])[] = [
    ['replaced', t('data.replaced')],
    ['merged', t('data.merged')],
    ['added', t('data.added')],
    ['unchanged', t('data.unchanged')],
  ]
  return (
    <div className="data-groups">
      {(['keep', 'replace'] as const).map((choice) => (
        <FileList
          key={choice}
          label={t('data.conflicts', { choice })}
          isOpen
          rows={listRows(
            ({ hasConflict, action }) =>
              hasConflict && (action === 'unchanged') === (choice === 'keep'),
          )}
        />
      ))}
      <SkippedList label={t('data.rejected')} files={summary.rejected} />
      {labels.map(([action, label]) => (
        <FileList
          key={action}
          label={label}
          isOpen={action === 'replaced' || action === 'merged'}
          rows={listRows((change) => change.action === action && !change.hasConflict)}
        />
      ))}
    </div>
  )
}

function SkippedList({ label, files }: { label: string; files: readonly SkippedFile[] }) {
  const rows = files.map(({ file, reason, detail }) => ({ file, note: explain(reason, detail) }))
  return <FileList label={label} isOpen rows={rows} />
}

function explain(reason: FileSkipReason, detail: string): string {
  switch (reason) {
    case 'unknown-file':
      return t('data.unknownFile')
    case 'unsafe-name':
      return t('data.unsafeName')
    case 'name-collision':
      return t('data.nameCollision', { detail })
    case 'malformed':
      return t('data.malformed')
    case 'unreadable':
      return t('data.unreadable', { detail })
    case 'too-large':
      return t('data.tooLarge')
    case 'write-failed':
      return t('data.writeFailed', { detail })
  }
}

function FileList(props: {
  label: string
  isOpen: boolean
  rows: readonly { file: string; note: string }[]
}) {
  if (props.rows.length === 0) return null
  return (
    <details className="data-files" open={props.isOpen}>
      <summary>{t('data.group', { label: props.label, count: props.rows.length })}</summary>
      <ul aria-label={props.label}>
        {props.rows.map(({ file, note }) => (
          <li key={file}>
            <code>{file}</code> <span className="dim">{note}</span>
          </li>
        ))}
      </ul>
    </details>
  )
}
