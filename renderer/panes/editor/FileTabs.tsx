import type { LabContents } from '../../../app/contract/api.ts'
import { isSimulationFile } from '../../../app/model/lab/lab-files.ts'
import { runCommand } from '../../base/commands/command-registry.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import {
  Menu,
  MenuHeading,
  MenuItem,
  MenuRadioGroup,
  MenuSeparator,
} from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showLabFile } from '../../base/store/displayed-code.ts'
import { canEditCurrentFile } from '../../base/store/edit-code.ts'
import type { LabState } from '../../base/store/lab.ts'
import { isCodeLocked } from '../../base/store/locked-variant.ts'
import {
  getServiceNameForFile,
  isUserAddedModule,
  listCodeFiles,
  listDefinitionFiles,
  listDifferingFiles,
  userVariant,
} from '../../base/store/variant-files.ts'
import { getServiceColorByName } from '../../base/theme/colors.ts'
import { SystemMenuItems } from '../../workspace/custom-labs/SystemDialogs.tsx'
import { useFileCommands, useFileTabList } from './use-file-tab-list.ts'

interface FileTab {
  readonly file: string
  /** The color of the service, or null for any other file. */
  readonly color: string | null
  readonly change: 'added' | 'edited' | null
  readonly isReadOnly: boolean
  /** True if the file differs between the two variants that are being compared. */
  readonly differs: boolean
}

/** Lists the services, modules, and definition files. A patch has a tab while it is open. */
function listFileTabs(state: LabState, contents: LabContents): FileTab[] {
  const { edits, variant, comparedVariant } = state
  const services = contents.summary.description?.services ?? []
  const code = listCodeFiles(contents, edits, variant, comparedVariant ?? variant)
  const differing =
    comparedVariant === null ? [] : listDifferingFiles(contents, edits, comparedVariant, variant)
  const files = new Set([...code, ...listDefinitionFiles(contents), state.file])
  return [...files].map((file) => {
    // The tab of a design's file has a color only if exactly one service runs it.
    const isService = contents.challenge
      ? services.includes(getServiceNameForFile(file))
      : code.includes(file) && !file.includes('/')
    // Every file of a design belongs to the user.
    const isEdited = variant === userVariant && file in edits && !contents.challenge
    return {
      file,
      color: isService ? getServiceColorByName(services, getServiceNameForFile(file)) : null,
      change: !isEdited ? null : isUserAddedModule(contents, edits, file) ? 'added' : 'edited',
      isReadOnly: !canEditCurrentFile({ ...state, file }),
      differs: differing.includes(file),
    }
  })
}

function describeMarks({ change, isReadOnly, differs }: FileTab): string {
  const marks = [
    change && t(`editor.${change}`),
    isReadOnly && t('editor.readOnly'),
    differs && t('editor.differs'),
  ]
  return marks.filter(Boolean).join(', ')
}

/**
 * The tabs of the lab's files. They scroll if they do not fit, and a menu lists all files. Test
 * equipment has a tab only while it is open, edited, or different from the compared variant.
 */
export function FileTabs({ state, contents }: { state: LabState; contents: LabContents }) {
  const all = listFileTabs(state, contents)
  const tabs = all.filter(
    ({ file, change, differs }) =>
      !isSimulationFile(file) || file === state.file || change !== null || differs,
  )
  const selected = tabs.findIndex(({ file }) => file === state.file)
  const files = tabs.map(({ file }) => file)
  const listProps = useFileTabList(files, selected)
  return (
    <div className="file-tabs">
      <div className="tabs" role="tablist" aria-label={t('editor.files')} {...listProps}>
        {tabs.map((tab, index) => (
          <Tab key={tab.file} tab={tab} isSelected={index === selected} />
        ))}
      </div>
      <FileMenu
        tabs={all}
        state={state}
        trigger={
          <IconButton icon="down" size={14} label={t('editor.file', { file: state.file })} />
        }
      />
    </div>
  )
}

const FileName = ({ tab }: { tab: FileTab }) => (
  <>
    {tab.color && <i className="swatch" style={{ background: tab.color }} />}
    <span className="cut">{tab.file}</span>
    {tab.change && <Icon name="pencil" size={12} />}
    {tab.isReadOnly && <Icon name="lock" size={12} />}
    {tab.differs && <Icon name="compare" size={12} />}
  </>
)

function Tab({ tab, isSelected }: { tab: FileTab; isSelected: boolean }) {
  const marks = describeMarks(tab)
  const label = marks === '' ? tab.file : `${tab.file} (${marks})`
  return (
    <button
      type="button"
      role="tab"
      className="tab"
      aria-selected={isSelected}
      aria-label={label}
      title={label}
      tabIndex={isSelected ? 0 : -1}
      data-active={isSelected ? '' : undefined}
      onClick={() => showLabFile(tab.file)}
    >
      <FileName tab={tab} />
    </button>
  )
}

/** Names the open file and lists the others, where a row of tabs has no room. */
export function CurrentFileMenu({ state, contents }: { state: LabState; contents: LabContents }) {
  const tabs = listFileTabs(state, contents)
  const files = tabs.map(({ file }) => file).filter((file) => !isSimulationFile(file))
  useFileCommands(files, files.indexOf(state.file))
  const tab = tabs.find(({ file }) => file === state.file)!
  const trigger = (
    <Button
      weight="quiet"
      className="current-file"
      aria-label={t('editor.file', { file: tab.file })}
      title={describeMarks(tab)}
    >
      <FileName tab={tab} />
      <Icon name="down" size={12} />
    </Button>
  )
  return <FileMenu tabs={tabs} state={state} trigger={trigger} />
}

function FileMenu({
  tabs,
  state,
  trigger,
}: {
  tabs: readonly FileTab[]
  state: LabState
  trigger: Parameters<typeof Menu>[0]['trigger']
}) {
  const options = tabs.map((tab) => ({
    value: tab.file,
    label: (
      <>
        {tab.file} <small className="dim">{describeMarks(tab)}</small>
      </>
    ),
  }))
  const equipment = options.filter(({ value }) => isSimulationFile(value))
  const others = options.filter((option) => !equipment.includes(option))
  return (
    <Menu align="end" trigger={trigger}>
      <MenuRadioGroup value={state.file} onChange={showLabFile} options={others} />
      {equipment.length > 0 && (
        <>
          <MenuHeading>{t('editor.testEquipment')}</MenuHeading>
          <MenuRadioGroup value={state.file} onChange={showLabFile} options={equipment} />
        </>
      )}
      <MenuSeparator />
      <MenuItem disabled={isCodeLocked(state)} onSelect={() => runCommand('new-file')}>
        {t('editor.newFileMenuItem')}
      </MenuItem>
      <SystemMenuItems />
      <MenuItem onSelect={() => runCommand('restore-code')}>{t('backups.open')}</MenuItem>
      {!state.contents?.challenge && (
        <MenuItem onSelect={() => runCommand('export-project')}>{t('project.menuItem')}</MenuItem>
      )}
      {state.contents?.summary.own && (
        <MenuItem onSelect={() => runCommand('own-lab')}>{t('own.manageLab')}</MenuItem>
      )}
    </Menu>
  )
}
