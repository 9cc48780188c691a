/** Arranges the commands of the command table in the menu bar of the desktop window. */
import type { MenuBarMenu, MenuCommand } from '../../../app/contract/desktop.ts'
import { type CommandId, getCommandDefinition } from '../../base/commands/command-table.ts'
import { t } from '../../base/i18n/translate.ts'
import { labLayoutIds } from '../../base/store/lab-layout.ts'
import type { ColorTheme } from '../../base/store/preferences.ts'

/** The facts that determine which items are enabled. */
export interface MenuBarState {
  readonly isMac: boolean
  readonly theme: ColorTheme
  readonly hasHandler: (id: CommandId) => boolean
  readonly hasLab: boolean
  readonly isRunning: boolean
  /** The commands for runs that a page without a lab handles itself. */
  readonly pageCommands: readonly CommandId[]
  readonly hasFinishedRun: boolean
  readonly canGoBack: boolean
  readonly canGoForward: boolean
  readonly canUndoFault: boolean
  readonly canRedoFault: boolean
  /** True if a text field or the editor has the focus. */
  readonly isTyping: boolean
  readonly hasSelection: boolean
}

/** These items act on the focused text, so they are not in the command table. */
export type TextMenuItemId = 'undo' | 'redo' | 'select-all'

export function buildMenuBar(state: MenuBarState): MenuBarMenu[] {
  const { isMac } = state
  const menus = [buildFileMenu, buildEditMenu, buildViewMenu, buildGoMenu, buildRunMenu]
  return [
    ...(isMac ? [buildAppMenu(state)] : []),
    ...menus.map((build) => build(state)),
    ...(isMac ? [buildWindowMenu()] : []),
    buildHelpMenu(state),
  ]
}

/** Returns functions that create an item for a command. `applies` is an additional condition. */
function createItemBuilders({ hasHandler }: MenuBarState) {
  const command = (id: CommandId, applies = true): MenuCommand => {
    const [chord] = getCommandDefinition(id).keys
    const enabled = applies && hasHandler(id)
    return { id, label: t(`actions.${id}`), enabled, ...(chord && { chord }) }
  }
  /** An ellipsis marks a command that asks for more input. */
  const dialog = (id: CommandId, applies = true): MenuCommand => {
    const item = command(id, applies)
    return { ...item, label: `${item.label}…` }
  }
  return { command, dialog }
}

function createRoleItem(role: NonNullable<MenuCommand['role']>, enabled = true): MenuCommand {
  return { id: role, role, label: t(`menus.${role}`), enabled }
}

function buildAppMenu(state: MenuBarState): MenuBarMenu {
  const hide = (['hide', 'hideOthers', 'unhide'] as const).map((role) => createRoleItem(role))
  const about = createItemBuilders(state).command('about')
  return { label: 'Orrery', items: [about, '-', ...hide, '-', createRoleItem('quit')] }
}

function buildFileMenu(state: MenuBarState): MenuBarMenu {
  const { command, dialog } = createItemBuilders(state)
  const ofRun = (id: CommandId) => dialog(id, state.hasFinishedRun)
  const exports = [
    ...(['save-svg', 'save-png', 'save-time-bar'] as const).map(ofRun),
    '-' as const,
    ...(['save-json', 'save-csv', 'save-chrome', 'save-metrics', 'save-tables'] as const).map(
      ofRun,
    ),
    '-' as const,
    ...(['save-otlp', 'save-otlp-metrics', 'save-otlp-logs'] as const).map(ofRun),
  ]
  return {
    label: t('menus.file'),
    items: [
      command('new-lab'),
      command('copy-lab', state.hasLab),
      dialog('new-file'),
      dialog('new-service'),
      dialog('replicas'),
      '-',
      dialog('open-replay'),
      command('kept-replays'),
      command('earlier-work'),
      '-',
      command('save'),
      ofRun('save-run'),
      dialog('save-pdf'),
      { label: t('menus.exportRun'), items: exports },
      dialog('export-project', state.hasLab),
      '-',
      dialog('restore-data'),
      dialog('save-data'),
      dialog('save-anki'),
      '-',
      createRoleItem('close'),
      ...(state.isMac ? [] : [createRoleItem('quit')]),
    ],
  }
}

function buildEditMenu(state: MenuBarState): MenuBarMenu {
  const { command, dialog } = createItemBuilders(state)
  const { isTyping, hasHandler } = state
  const text = (id: TextMenuItemId, chord: string, enabled: boolean): MenuCommand => {
    return { id, label: t(`menus.${id}`), chord, enabled }
  }
  return {
    label: t('menus.edit'),
    items: [
      text('undo', 'Mod+Z', isTyping || (state.canUndoFault && hasHandler('undo-faults'))),
      text('redo', 'Mod+Shift+Z', isTyping || (state.canRedoFault && hasHandler('redo-faults'))),
      '-',
      createRoleItem('cut', isTyping),
      createRoleItem('copy', isTyping || state.hasSelection),
      createRoleItem('paste', isTyping),
      text('select-all', 'Mod+A', true),
      '-',
      dialog('find-in-page'),
      '-',
      command('format'),
      command('copy-picture', state.hasFinishedRun),
    ],
  }
}

function buildViewMenu(state: MenuBarState): MenuBarMenu {
  const { command, dialog } = createItemBuilders(state)
  const themes = (['system', 'light', 'dark'] as const).map((theme) => ({
    ...command(`theme-${theme}`),
    label: t(theme === 'system' ? 'app.systemTheme' : `app.${theme}`),
    checked: theme === state.theme,
  }))
  return {
    label: t('menus.view'),
    items: [
      dialog('palette'),
      '-',
      ...labLayoutIds.map((id) => command(`layout-${id}`)),
      '-',
      command('toggle-lesson', state.hasLab),
      command('maximize-code', state.hasLab),
      command('runs'),
      command('reset-layout'),
      '-',
      { label: t('menus.theme'), items: themes },
      command('density'),
      '-',
      command('zoom-in'),
      command('zoom-out'),
      command('zoom-reset'),
      createRoleItem('togglefullscreen'),
    ],
  }
}

function buildGoMenu(state: MenuBarState): MenuBarMenu {
  const { command, dialog } = createItemBuilders(state)
  return {
    label: t('menus.go'),
    items: [
      command('go-back', state.canGoBack),
      command('go-forward', state.canGoForward),
      '-',
      command('go-home'),
      dialog('catalogue'),
      command('review-page'),
      command('cards'),
      '-',
      command('next-step'),
      command('previous-step'),
      command('next-failed', state.hasFinishedRun),
      '-',
      command('next-pane'),
      command('previous-pane'),
    ],
  }
}

function buildRunMenu(state: MenuBarState): MenuBarMenu {
  const { command, dialog } = createItemBuilders(state)
  const { hasLab, hasFinishedRun, pageCommands } = state
  return {
    label: t('menus.run'),
    items: [
      command('run', hasLab || pageCommands.includes('run')),
      command('stop', hasLab ? state.isRunning : pageCommands.includes('stop')),
      command('play', hasLab && !state.isRunning),
      '-',
      command('knobs'),
      command('faults'),
      command('new-seed', hasLab),
      dialog('search', hasLab),
      '-',
      command('keep-run', hasFinishedRun),
      command('replay-twice', hasFinishedRun),
    ],
  }
}

function buildWindowMenu(): MenuBarMenu {
  const [minimize, zoom] = [createRoleItem('minimize'), createRoleItem('zoom')]
  const items: MenuBarMenu['items'] = [minimize, zoom, '-', createRoleItem('front')]
  return { label: t('menus.window'), role: 'window', items }
}

function buildHelpMenu(state: MenuBarState): MenuBarMenu {
  const { command } = createItemBuilders(state)
  return {
    label: t('menus.help'),
    role: 'help',
    items: [
      command('learner-guide'),
      command('teacher-guide'),
      command('manual'),
      command('sdk-reference', state.hasLab),
      command('simulation-page'),
      command('keys'),
      '-',
      command('open-data-folder'),
      command('open-log'),
      '-',
      command('licenses'),
      ...(state.isMac ? [] : [command('about')]),
    ],
  }
}
