import type { ReactNode } from 'react'
import type { ExerciseDescription } from '../../../app/model/protocol/exercise-types.ts'
import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import {
  Menu,
  MenuCheckboxItem,
  MenuHeading,
  MenuItem,
  MenuSeparator,
} from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showLabFile } from '../../base/store/displayed-code.ts'
import type { OpenLabState } from '../../base/store/lab.ts'
import { showLabLayout } from '../../base/store/lab-layout.ts'
import { isCodeLocked } from '../../base/store/locked-variant.ts'
import { resetUserEdits } from '../../base/store/reset-edits.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { isUserAddedModule, listCodeFiles } from '../../base/store/variant-files.ts'
import { getWorkspace } from '../../base/store/workspace-kinds.ts'
import { EditorStatus } from '../../panes/editor/CodeToolbar.tsx'
import { useFileTabList } from '../../panes/editor/use-file-tab-list.ts'
import { toggleCodeComparison } from '../../panes/editor/variant-comparison.ts'
import { saveHandIn } from '../../panes/export/save-hand-in.ts'
import { showCodeBackups } from '../../workspace/backups/code-backups.ts'
import { startNextRun } from '../../workspace/run-settings/start-and-stop-run.ts'
import { formatHelpUrlHash } from '../help/help-url.ts'
import { getGradedEdits } from './grading-store.ts'

/** The files of an answer, and the actions that apply to it. */
export function AnswerToolbar(props: {
  lab: OpenLabState
  exercise: ExerciseDescription
  isBusy: boolean
  isSolved: boolean
  /** Buttons that open a view of the answer's run. */
  children: ReactNode
}) {
  const { lab, isBusy, isSolved } = props
  const { contents, edits, variant } = lab
  const { isEnvironmentFile } = getWorkspace(lab)
  const files = listCodeFiles(contents, edits, variant)
  const editable = files.filter((file) => !isEnvironmentFile(file))
  const readOnly = files.filter(isEnvironmentFile)
  return (
    <div className="solve-toolbar">
      <FileTabs files={[...new Set([...editable, lab.file])]} editable={editable} file={lab.file} />
      {files.length > 1 && <FileMenu editable={editable} readOnly={readOnly} />}
      <EditorStatus saving={lab.saving} />
      {props.children}
      <Button
        weight="quiet"
        disabled={Object.keys(edits).length === 0}
        onClick={() => void resetUserEdits().catch(showError)}
      >
        {t('layouts.reset')}
      </Button>
      <MoreActions lab={lab} exercise={props.exercise} />
      {/* One button starts and stops grading, because replacing it would lose the focus. */}
      <Button
        weight={isBusy || isSolved ? 'plain' : 'primary'}
        className="solve-check"
        onClick={() => runCommand(isBusy ? 'stop' : 'run')}
      >
        {t(isBusy ? 'exercise.stopChecking' : 'exercise.checkMySolution')}
        {!isBusy && <kbd>{formatShortcut('run')}</kbd>}
      </Button>
    </div>
  )
}

function FileTabs(props: { files: readonly string[]; editable: readonly string[]; file: string }) {
  const { files, editable } = props
  const selected = files.indexOf(props.file)
  const listProps = useFileTabList(files, selected)
  return (
    <div className="tabs" role="tablist" aria-label={t('editor.files')} {...listProps}>
      {files.map((file, index) => (
        <button
          key={file}
          type="button"
          role="tab"
          className="tab"
          aria-selected={index === selected}
          aria-label={editable.includes(file) ? file : `${file} (${t('editor.readOnly')})`}
          tabIndex={index === selected ? 0 : -1}
          data-active={index === selected ? '' : undefined}
          onClick={() => showLabFile(file)}
        >
          {file}
          {!editable.includes(file) && <Icon name="lock" size={12} />}
        </button>
      ))}
    </div>
  )
}

/** Also lists the editable files, because a narrow window hides some of their tabs. */
function FileMenu(props: { editable: readonly string[]; readOnly: readonly string[] }) {
  const renderItem = (file: string) => (
    <MenuItem key={file} onSelect={() => showLabFile(file)}>
      {file}
    </MenuItem>
  )
  return (
    <Menu
      trigger={
        <Button weight="quiet">
          {t('editor.files')} <Icon name="down" size={13} />
        </Button>
      }
    >
      {props.editable.map(renderItem)}
      {props.readOnly.length > 0 && (
        <>
          <MenuSeparator />
          <MenuHeading>{t('exercise.readOnlyFiles')}</MenuHeading>
        </>
      )}
      {props.readOnly.map(renderItem)}
    </Menu>
  )
}

function runInExplore(): void {
  showLabLayout('explore')
  startNextRun()
}

function MoreActions({ lab, exercise }: { lab: OpenLabState; exercise: ExerciseDescription }) {
  const { contents, edits, file, comparedVariant } = lab
  const handIn = () =>
    saveHandIn(contents.summary.id, {
      lab: contents.summary.id,
      exercise: exercise.alias ?? exercise.id,
      files: getGradedEdits(lab, exercise.id),
    }).catch(showError)
  return (
    <Menu align="end" trigger={<IconButton icon="more" label={t('editor.moreActions')} />}>
      <MenuItem onSelect={runInExplore}>{t('exercise.runInExplore')}</MenuItem>
      <MenuCheckboxItem checked={comparedVariant !== null} onChange={toggleCodeComparison}>
        {t('exercise.showChanges')}
      </MenuCheckboxItem>
      <MenuItem keys={formatShortcut('sdk-reference')} onSelect={() => runCommand('sdk-reference')}>
        {t('editor.sdkReference')}
      </MenuItem>
      <MenuItem
        onSelect={() => location.assign(formatHelpUrlHash({ page: 'docs/learn/typescript' }))}
      >
        {t('exercise.typescriptGuide')}
      </MenuItem>
      <MenuSeparator />
      <MenuItem disabled={isCodeLocked(lab)} onSelect={() => runCommand('new-file')}>
        {t('editor.newFileMenuItem')}
      </MenuItem>
      {isUserAddedModule(contents, edits, file) && (
        <MenuItem onSelect={() => runCommand('delete-file')}>
          {t('editor.deleteFile', { file })}
        </MenuItem>
      )}
      <MenuItem onSelect={() => showCodeBackups()}>{t('backups.open')}</MenuItem>
      <MenuItem onSelect={handIn}>{t('save.handIn')}</MenuItem>
    </Menu>
  )
}
