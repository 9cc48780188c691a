/** Keeps the desktop window's menus and theme up to date, and runs the chosen menu items. */
import type { DesktopLabels } from '../../../app/contract/desktop.ts'
import {
  commandHandlersStore,
  isHandledByPane,
  runCommand,
} from '../../base/commands/command-registry.ts'
import type { CommandId } from '../../base/commands/command-table.ts'
import { runEditorAction } from '../../base/commands/editor-actions.ts'
import { languageStore } from '../../base/i18n/languages.ts'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { preferencesStore } from '../../base/store/preferences.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { isMacOS } from '../../platform.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { faultUndoStore } from '../../workspace/run-settings/fault-plan.ts'
import { buildMenuBar, type MenuBarState, type TextMenuItemId } from './menu-bar.ts'

/** Playback changes the stores on every frame, so the state is read at most this often. */
const updateIntervalMs = 50

const textFieldSelector =
  'input:not([type=range], [type=checkbox], [type=radio]), textarea, .monaco-editor'

/** Call this once, after the preferences have loaded. */
export function connectDesktopWindow(): void {
  let sent = ''
  let isScheduled = false
  const update = () => {
    isScheduled = false
    const state = readMenuBarState()
    const commands = [...commandHandlersStore.get().handlers.keys()]
    const key = JSON.stringify([state, commands, languageStore.get()])
    if (key === sent) return
    sent = key
    getRpcClient()
      .updateWindow({ theme: state.theme, menus: buildMenuBar(state), labels: translateLabels() })
      .catch(showError)
  }
  const schedule = () => {
    if (!isScheduled) setTimeout(update, updateIntervalMs)
    isScheduled = true
  }
  for (const store of [commandHandlersStore, languageStore, preferencesStore])
    store.subscribe(schedule)
  for (const store of [labStore, runStore, faultUndoStore]) store.subscribe(schedule)
  for (const event of ['focusin', 'focusout', 'selectionchange'])
    document.addEventListener(event, schedule)
  navigation.addEventListener('currententrychange', schedule)
  schedule()
  getRpcClient().on('menuCommand', ({ id }) => runMenuItem(id as CommandId | TextMenuItemId))
  window.addEventListener('mouseup', navigateWithMouseButtons, { capture: true })
}

const isTyping = (): boolean => Boolean(document.activeElement?.closest(textFieldSelector))

function readMenuBarState(): MenuBarState {
  const { handlers } = commandHandlersStore.get()
  const { phase, result } = runStore.state
  const { past, future } = faultUndoStore.get()
  // The design screen uses the same commands for the edits of a board.
  const isDesign = handlers.has('edit-architecture')
  const hasLab = labStore.get().contents !== null
  return {
    isMac: isMacOS,
    theme: preferencesStore.get().theme,
    hasHandler: (id) => handlers.has(id),
    hasLab,
    isRunning: phase === 'starting' || phase === 'running',
    pageCommands: (['run', 'stop'] as const).filter(isHandledByPane),
    hasFinishedRun: hasLab && result !== null,
    canGoBack: navigation.canGoBack,
    canGoForward: navigation.canGoForward,
    canUndoFault: isDesign || past.length > 0,
    canRedoFault: isDesign || future.length > 0,
    isTyping: isTyping(),
    hasSelection: getSelection()?.isCollapsed === false,
  }
}

function runMenuItem(id: CommandId | TextMenuItemId): void {
  if (id !== 'undo' && id !== 'redo' && id !== 'select-all') runCommand(id)
  else if (runEditorAction(id)) return
  else if (id === 'select-all') document.execCommand('selectAll')
  else if (isTyping()) document.execCommand(id)
  else runCommand(`${id}-faults`)
}

function navigateWithMouseButtons(event: MouseEvent): void {
  if (event.button !== 3 && event.button !== 4) return
  event.preventDefault()
  runCommand(event.button === 3 ? 'go-back' : 'go-forward')
}

function translateLabels(): DesktopLabels {
  const extensions = ['csv', 'json', 'pdf', 'png', 'svg', 'txt', 'zip']
  const fileTypes = extensions.map((extension) => [
    extension,
    t('menus.fileType', { type: extension.toUpperCase() }),
  ])
  return {
    undo: t('menus.undo'),
    redo: t('menus.redo'),
    cut: t('menus.cut'),
    copy: t('menus.copy'),
    paste: t('menus.paste'),
    selectAll: t('menus.select-all'),
    copyLink: t('menus.copyLink'),
    saveFile: t('menus.saveFile'),
    savePdf: t('actions.save-pdf'),
    unsavedWork: {
      message: t('menus.unsavedMessage'),
      detail: t('menus.unsavedDetail'),
      export: t('menus.unsavedExport'),
      cancel: t('menus.unsavedCancel'),
      discard: t('menus.unsavedDiscard'),
    },
    allFiles: t('menus.allFiles'),
    fileTypes: { ...Object.fromEntries(fileTypes), orrery: t('menus.replayFiles') },
  }
}
