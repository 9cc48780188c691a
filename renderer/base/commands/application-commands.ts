/**
 * The commands for navigation, zoom, printing, and help. They are included in the command table. A
 * browser implements several of their shortcuts itself, so those commands have no handlers there.
 */
import { isDesktopApp, isMacOS } from '../../platform.ts'

const withoutShortcut = { keys: [], scope: 'window' } as const
/** On macOS, the editor uses the history's keys for indentation. */
const historyScope = isMacOS ? 'window' : 'anywhere'

export const applicationCommands = [
  { id: 'find-in-page', group: 'Window', keys: ['Mod+F'], scope: 'anywhere' },
  {
    id: 'go-back',
    group: 'Window',
    keys: [isMacOS ? 'Mod+[' : 'Alt+ArrowLeft'],
    scope: historyScope,
  },
  {
    id: 'go-forward',
    group: 'Window',
    keys: [isMacOS ? 'Mod+]' : 'Alt+ArrowRight'],
    scope: historyScope,
  },
  { id: 'go-home', group: 'Window', ...withoutShortcut },
  { id: 'zoom-in', group: 'Window', keys: ['Mod++', 'Mod+='], scope: 'anywhere' },
  { id: 'zoom-out', group: 'Window', keys: ['Mod+-'], scope: 'anywhere' },
  { id: 'zoom-reset', group: 'Window', keys: ['Mod+0'], scope: 'anywhere' },
  { id: 'save-pdf', group: 'Window', keys: isDesktopApp ? ['Mod+P'] : [], scope: 'anywhere' },
  { id: 'print', group: 'Window', keys: isDesktopApp ? [] : ['Mod+P'], scope: 'anywhere' },
  // The editor uses F1 for its own commands.
  { id: 'manual', group: 'Help', keys: ['F1'], scope: 'window' },
  { id: 'learner-guide', group: 'Help', ...withoutShortcut },
  { id: 'teacher-guide', group: 'Help', ...withoutShortcut },
  { id: 'licenses', group: 'Help', ...withoutShortcut },
  { id: 'open-data-folder', group: 'Help', ...withoutShortcut },
  { id: 'open-log', group: 'Help', ...withoutShortcut },
] as const

/** The desktop app saves a PDF itself, because Electron's print dialog is unreliable on Linux. */
export const printCommandId = isDesktopApp ? 'save-pdf' : 'print'
