import type { LabContents } from '../../../app/contract/api.ts'
import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { Menu, MenuCheckboxItem, MenuItem, MenuSeparator } from '../../base/controls/Menu.tsx'
import { Select } from '../../base/controls/Select.tsx'
import { t } from '../../base/i18n/translate.ts'
import { setComparedVariant } from '../../base/store/displayed-code.ts'
import { editorPositionStore } from '../../base/store/editor-position.ts'
import { type LabState, labStore } from '../../base/store/lab.ts'
import { updatePreferences, usePreference } from '../../base/store/preferences.ts'
import { resetUserEdits, undoUserEditsReset } from '../../base/store/reset-edits.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { isUserAddedModule, listLabVariants, userVariant } from '../../base/store/variant-files.ts'
import { getWorkspace } from '../../base/store/workspace-kinds.ts'
import { useStore } from '../../create-store.ts'
import { showCodeBackups } from '../../workspace/backups/code-backups.ts'
import { FollowRunButton } from './FollowRunButton.tsx'
import { MaximizeButton } from './MaximizeButton.tsx'
import { VariantSelector } from './VariantSelector.tsx'
import { isFileCompared, toggleCodeComparison } from './variant-comparison.ts'

/** The toolbar above the code, with the save status, the variant selectors, and the actions. */
export function CodeToolbar() {
  const state = useStore(labStore, (all) => all)
  const { contents } = state
  if (!contents) return null
  return (
    <div className="tools">
      <EditorStatus saving={state.saving} />
      <VariantSelector contents={contents} variant={state.variant} />
      {isFileCompared(state) && <ComparisonSelector state={state} contents={contents} />}
      <FollowRunButton />
      <EditActions state={state} contents={contents} />
      <IconButton
        icon="book"
        label={t('editor.sdkReference')}
        keys={formatShortcut('sdk-reference')}
        onClick={() => runCommand('sdk-reference')}
      />
      <MaximizeButton />
    </div>
  )
}

const getSaveLabels = () =>
  ({ saved: t('editor.saved'), saving: t('editor.saving'), failed: t('editor.notSaved') }) as const

/**
 * Shows the save status and, while the editor has focus, the cursor position and how to leave by
 * keyboard.
 */
export function EditorStatus({ saving }: { saving: LabState['saving'] }) {
  const { line, column, focused } = useStore(editorPositionStore, (state) => state)
  return (
    <span className="code-place num">
      {focused && <span title={t('editor.exitHintTooltip')}>{t('editor.exitHint')}</span>}
      {focused && (
        <span className="cursor-position">
          {line}:{column}
        </span>
      )}
      <span className={saving === 'failed' ? 'failed' : undefined}>{getSaveLabels()[saving]}</span>
    </span>
  )
}

/** Selects the variant to compare with. */
function ComparisonSelector({ state, contents }: { state: LabState; contents: LabContents }) {
  const { variant, comparedVariant } = state
  const others = listLabVariants(contents).filter((name) => name !== variant)
  return (
    <>
      {/* A legend for the diff signs of the two variants. */}
      <span className="dim against">{t('editor.diffLegend')}</span>
      <Select
        label={t('editor.comparedWith')}
        value={comparedVariant!}
        options={others.map((value) => ({ value, label: value }))}
        onChange={setComparedVariant}
        quiet
      />
    </>
  )
}

function EditActions({ state, contents }: { state: LabState; contents: LabContents }) {
  const { file, edits, variant, comparedVariant, removed } = state
  const changed = file in edits
  const canDelete = variant === userVariant && isUserAddedModule(contents, edits, file)
  const { kind } = getWorkspace({ ...state, contents })
  const hasStartingCode = kind === 'answer' || kind === 'design'
  const resetLabel = changed
    ? t(hasStartingCode ? 'editor.resetToStartingCode' : 'editor.resetToPattern', {
        file,
      })
    : t('editor.fileUnchanged', { file })
  const follow = usePreference('follow')
  return (
    <>
      <Button
        hidden={kind === 'design'}
        weight="quiet"
        icon="compare"
        tooltip={t(comparedVariant === null ? 'editor.compareTip' : 'editor.endComparison')}
        keys={formatShortcut('compare')}
        {...(comparedVariant === null ? { 'aria-label': t('editor.compare') } : {})}
        onClick={toggleCodeComparison}
      >
        {comparedVariant !== null && t('editor.done')}
      </Button>
      <IconButton
        icon={canDelete ? 'trash' : 'reset'}
        label={canDelete ? t('editor.deleteFile', { file }) : resetLabel}
        disabled={!changed}
        onClick={() => void resetUserEdits(file).catch(showError)}
      />
      <Menu align="end" trigger={<IconButton icon="more" label={t('editor.moreActions')} />}>
        <MenuItem
          disabled={Object.keys(edits).length === 0}
          onSelect={() => void resetUserEdits().catch(showError)}
        >
          {t('editor.resetAllFiles')}
        </MenuItem>
        <MenuItem disabled={!removed} onSelect={undoUserEditsReset}>
          {t('editor.undoReset')}
        </MenuItem>
        <MenuItem onSelect={() => showCodeBackups()}>{t('backups.open')}</MenuItem>
        <MenuSeparator />
        <MenuCheckboxItem checked={follow} onChange={(on) => updatePreferences({ follow: on })}>
          {t('editor.followRun')}
        </MenuCheckboxItem>
      </Menu>
    </>
  )
}
