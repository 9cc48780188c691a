/**
 * Defines every command. Keyboard shortcuts, the command palette, the shortcuts dialog, and the
 * desktop app's menu bar all use this table.
 */
import { isMacOS } from '../../platform.ts'
import { applicationCommands } from './application-commands.ts'
import { exportCommands } from './export-commands.ts'
import { studyCommands } from './study-commands.ts'

/**
 * Where a shortcut is active.
 * - `anywhere`: everywhere, including text fields.
 * - `window`: outside text fields, the editor, and controls that handle the key themselves.
 * - `display-only`: listed in the shortcuts dialog, but handled elsewhere.
 */
export type ShortcutScope = 'anywhere' | 'window' | 'display-only'

/** A command. Its label is the translation of `actions.<id>`. */
export interface CommandDefinition {
  id: string
  group: 'Study' | 'Run' | 'Time' | 'Code' | 'Window' | 'Help'
  /** `Mod` is Ctrl, or Cmd on macOS. The first chord is the one displayed next to the command. */
  keys: readonly string[]
  scope: ShortcutScope
}

/** macOS reserves F11 for Show Desktop, so F9 comes first there, as in Chrome's debugger. */
const listStepKeys = (modifiers = '') =>
  (isMacOS ? ['F9', 'F11'] : ['F11']).map((key) => modifiers + key)

/** Handlers are registered under these IDs. */
export const commandTable = [
  { id: 'run', group: 'Run', keys: ['Mod+Enter'], scope: 'anywhere' },
  { id: 'stop', group: 'Run', keys: ['Mod+Shift+Enter'], scope: 'anywhere' },
  { id: 'submit-design', group: 'Run', keys: [], scope: 'window' },
  { id: 'edit-architecture', group: 'Run', keys: [], scope: 'window' },
  { id: 'new-seed', group: 'Run', keys: ['n'], scope: 'window' },
  { id: 'knobs', group: 'Run', keys: ['k'], scope: 'window' },
  { id: 'faults', group: 'Run', keys: ['f'], scope: 'window' },
  { id: 'inject-fault', group: 'Run', keys: ['Shift+F'], scope: 'window' },
  { id: 'map-menu', group: 'Run', keys: ['Shift+F10'], scope: 'display-only' },
  {
    id: 'undo-faults',
    group: 'Run',
    keys: ['Mod+Z'],
    scope: 'window',
  },
  {
    id: 'redo-faults',
    group: 'Run',
    keys: ['Mod+Shift+Z', 'Mod+Y'],
    scope: 'window',
  },
  {
    id: 'what-if',
    group: 'Run',
    keys: ['w'],
    scope: 'window',
  },
  {
    id: 'host',
    group: 'Run',
    keys: ['h'],
    scope: 'window',
  },
  { id: 'search', group: 'Run', keys: ['x'], scope: 'window' },
  { id: 'runs', group: 'Run', keys: ['b'], scope: 'window' },
  { id: 'previous-run', group: 'Run', keys: ['['], scope: 'window' },
  { id: 'next-run', group: 'Run', keys: [']'], scope: 'window' },
  {
    id: 'original-run',
    group: 'Run',
    keys: ['o'],
    scope: 'window',
  },
  { id: 'compare-runs', group: 'Run', keys: ['m'], scope: 'window' },
  { id: 'end-comparison', group: 'Run', keys: [], scope: 'window' },
  {
    id: 'replay-twice',
    group: 'Run',
    keys: ['r'],
    scope: 'window',
  },
  { id: 'lab-view', group: 'Run', keys: [], scope: 'window' },
  { id: 'keep-run', group: 'Run', keys: [], scope: 'window' },
  {
    id: 'save-run',
    group: 'Run',
    keys: ['Mod+Shift+S'],
    scope: 'anywhere',
  },
  {
    id: 'open-replay',
    group: 'Run',
    keys: ['Mod+O'],
    scope: 'anywhere',
  },
  {
    id: 'kept-replays',
    group: 'Run',
    keys: ['Mod+Shift+O'],
    scope: 'anywhere',
  },

  { id: 'play', group: 'Time', keys: ['Space'], scope: 'window' },
  {
    id: 'forward',
    group: 'Time',
    keys: ['ArrowRight', '.'],
    scope: 'window',
  },
  {
    id: 'back',
    group: 'Time',
    keys: ['ArrowLeft', ','],
    scope: 'window',
  },
  {
    id: 'forward-change',
    group: 'Time',
    keys: ['Shift+ArrowRight'],
    scope: 'window',
  },
  {
    id: 'back-change',
    group: 'Time',
    keys: ['Shift+ArrowLeft'],
    scope: 'window',
  },
  { id: 'step-next', group: 'Time', keys: listStepKeys(), scope: 'anywhere' },
  { id: 'step-back', group: 'Time', keys: listStepKeys('Mod+Shift+'), scope: 'anywhere' },
  { id: 'step-over', group: 'Time', keys: ['F10'], scope: 'anywhere' },
  { id: 'step-out', group: 'Time', keys: listStepKeys('Shift+'), scope: 'anywhere' },
  { id: 'step-service', group: 'Time', keys: ['F5'], scope: 'anywhere' },
  { id: 'first', group: 'Time', keys: ['Home'], scope: 'window' },
  { id: 'last', group: 'Time', keys: ['End'], scope: 'window' },
  {
    id: 'next-failed',
    group: 'Time',
    keys: ['F8'],
    scope: 'window',
  },
  {
    id: 'first-difference',
    group: 'Time',
    keys: ['d'],
    scope: 'window',
  },
  {
    id: 'next-difference',
    group: 'Time',
    keys: ['F7'],
    scope: 'window',
  },
  {
    id: 'previous-difference',
    group: 'Time',
    keys: ['Shift+F7'],
    scope: 'window',
  },
  {
    id: 'next-step',
    group: 'Study',
    keys: ['j'],
    scope: 'window',
  },
  {
    id: 'previous-step',
    group: 'Study',
    keys: ['Shift+J'],
    scope: 'window',
  },
  {
    id: 'uncover',
    group: 'Study',
    keys: ['u'],
    scope: 'window',
  },
  {
    id: 'whole-time',
    group: 'Time',
    keys: ['z'],
    scope: 'window',
  },
  { id: 'faster', group: 'Time', keys: ['+'], scope: 'window' },
  { id: 'slower', group: 'Time', keys: ['-'], scope: 'window' },

  { id: 'file-at-playhead', group: 'Code', keys: [], scope: 'window' },
  { id: 'next-variant', group: 'Code', keys: ['v'], scope: 'window' },
  { id: 'compare', group: 'Code', keys: ['c'], scope: 'window' },
  { id: 'maximize-code', group: 'Code', keys: [isMacOS ? 'F4' : 'F9'], scope: 'anywhere' },
  { id: 'sdk-reference', group: 'Code', keys: ['Shift+F1'], scope: 'anywhere' },
  { id: 'next-file', group: 'Code', keys: ['Alt+PageDown'], scope: 'anywhere' },
  { id: 'previous-file', group: 'Code', keys: ['Alt+PageUp'], scope: 'anywhere' },
  { id: 'new-service', group: 'Code', keys: [], scope: 'window' },
  { id: 'replicas', group: 'Code', keys: [], scope: 'window' },
  { id: 'new-file', group: 'Code', keys: [], scope: 'window' },
  { id: 'delete-file', group: 'Code', keys: [], scope: 'window' },
  { id: 'reset-file', group: 'Code', keys: [], scope: 'window' },
  {
    id: 'reset-lab',
    group: 'Code',
    keys: [],
    scope: 'window',
  },
  { id: 'undo-reset', group: 'Code', keys: [], scope: 'window' },
  { id: 'restore-code', group: 'Code', keys: [], scope: 'window' },
  { id: 'earlier-work', group: 'Code', keys: [], scope: 'anywhere' },
  {
    id: 'format',
    group: 'Code',
    keys: ['Shift+Alt+F'],
    scope: 'anywhere',
  },
  {
    id: 'to-note',
    group: 'Code',
    keys: ['Mod+J'],
    scope: 'anywhere',
  },
  { id: 'save', group: 'Code', keys: ['Mod+S'], scope: 'anywhere' },
  {
    id: 'leave-editor',
    group: 'Code',
    keys: ['Escape Tab'],
    scope: 'display-only',
  },

  ...exportCommands,
  ...studyCommands,

  { id: 'layout-read', group: 'Window', keys: ['Mod+1'], scope: 'anywhere' },
  { id: 'layout-solve', group: 'Window', keys: ['Mod+2'], scope: 'anywhere' },
  { id: 'layout-explore', group: 'Window', keys: ['Mod+3'], scope: 'anywhere' },
  { id: 'layout-cards', group: 'Window', keys: ['Mod+4'], scope: 'anywhere' },
  {
    id: 'toggle-lesson',
    group: 'Window',
    keys: ['i'],
    scope: 'window',
  },
  { id: 'follow-text', group: 'Study', keys: ['l'], scope: 'window' },
  { id: 'close-panel', group: 'Window', keys: ['Escape'], scope: 'window' },
  { id: 'sql', group: 'Window', keys: ['q'], scope: 'window' },
  {
    id: 'palette',
    group: 'Window',
    keys: ['Mod+K'],
    scope: 'anywhere',
  },
  {
    id: 'catalogue',
    group: 'Window',
    keys: ['Mod+B'],
    scope: 'anywhere',
  },
  { id: 'next-pane', group: 'Window', keys: ['F6'], scope: 'anywhere' },
  {
    id: 'previous-pane',
    group: 'Window',
    keys: ['Shift+F6'],
    scope: 'anywhere',
  },
  { id: 'theme-dark', group: 'Window', keys: [], scope: 'window' },
  { id: 'theme-light', group: 'Window', keys: [], scope: 'window' },
  {
    id: 'theme-system',
    group: 'Window',
    keys: [],
    scope: 'window',
  },
  { id: 'density', group: 'Window', keys: [], scope: 'window' },
  { id: 'reset-layout', group: 'Window', keys: [], scope: 'window' },
  ...applicationCommands,

  { id: 'keys', group: 'Help', keys: ['?'], scope: 'window' },
  {
    id: 'simulation-page',
    group: 'Help',
    keys: [],
    scope: 'window',
  },
  { id: 'about', group: 'Help', keys: [], scope: 'window' },
] as const satisfies readonly CommandDefinition[]

export type CommandId = (typeof commandTable)[number]['id']

const byId = new Map<string, CommandDefinition>(commandTable.map((action) => [action.id, action]))

export function getCommandDefinition(id: CommandId): CommandDefinition {
  return byId.get(id)!
}
