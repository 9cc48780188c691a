/**
 * Defines every command. Keyboard shortcuts, the command palette, and the shortcuts dialog all use
 * this table.
 */
import { exportCommands } from './export-commands.ts'
import { studyCommands } from './study-commands.ts'

/**
 * Where a shortcut is active.
 * - `anywhere`: everywhere, including text fields.
 * - `window`: outside text fields, the editor, and controls that handle the key themselves.
 * - `told`: listed in the shortcuts dialog, but handled elsewhere.
 */
export type ShortcutScope = 'anywhere' | 'window' | 'told'

/** A command. Its label is the translation of `actions.<id>`. */
export interface CommandDefinition {
  id: string
  group: 'Run' | 'Time' | 'Code' | 'Window' | 'Help'
  /** `Mod` is Ctrl, or Cmd on macOS. The first chord is the one displayed next to the command. */
  keys: readonly string[]
  where: ShortcutScope
}

/** Handlers are registered under these IDs. */
export const commandTable = [
  { id: 'run', group: 'Run', keys: ['Mod+Enter'], where: 'anywhere' },
  { id: 'stop', group: 'Run', keys: ['Mod+Shift+Enter'], where: 'anywhere' },
  { id: 'new-seed', group: 'Run', keys: ['n'], where: 'window' },
  { id: 'knobs', group: 'Run', keys: ['k'], where: 'window' },
  { id: 'faults', group: 'Run', keys: ['f'], where: 'window' },
  {
    id: 'undo-faults',
    group: 'Run',
    keys: ['Mod+Z'],
    where: 'window',
  },
  {
    id: 'redo-faults',
    group: 'Run',
    keys: ['Mod+Shift+Z', 'Mod+Y'],
    where: 'window',
  },
  {
    id: 'what-if',
    group: 'Run',
    keys: ['w'],
    where: 'window',
  },
  {
    id: 'host',
    group: 'Run',
    keys: ['h'],
    where: 'window',
  },
  { id: 'search', group: 'Run', keys: ['x'], where: 'window' },
  { id: 'runs', group: 'Run', keys: ['b'], where: 'window' },
  { id: 'previous-run', group: 'Run', keys: ['['], where: 'window' },
  { id: 'next-run', group: 'Run', keys: [']'], where: 'window' },
  {
    id: 'original-run',
    group: 'Run',
    keys: ['o'],
    where: 'window',
  },
  { id: 'compare-runs', group: 'Run', keys: ['m'], where: 'window' },
  {
    id: 'replay-twice',
    group: 'Run',
    keys: ['r'],
    where: 'window',
  },
  { id: 'keep-run', group: 'Run', keys: [], where: 'window' },
  {
    id: 'save-run',
    group: 'Run',
    keys: ['Mod+Shift+S'],
    where: 'anywhere',
  },
  {
    id: 'open-replay',
    group: 'Run',
    keys: ['Mod+O'],
    where: 'anywhere',
  },
  {
    id: 'kept-replays',
    group: 'Run',
    keys: ['Mod+Shift+O'],
    where: 'anywhere',
  },

  { id: 'play', group: 'Time', keys: ['Space'], where: 'window' },
  {
    id: 'forward',
    group: 'Time',
    keys: ['ArrowRight', '.'],
    where: 'window',
  },
  {
    id: 'back',
    group: 'Time',
    keys: ['ArrowLeft', ','],
    where: 'window',
  },
  {
    id: 'forward-change',
    group: 'Time',
    keys: ['Shift+ArrowRight'],
    where: 'window',
  },
  {
    id: 'back-change',
    group: 'Time',
    keys: ['Shift+ArrowLeft'],
    where: 'window',
  },
  { id: 'first', group: 'Time', keys: ['Home'], where: 'window' },
  { id: 'last', group: 'Time', keys: ['End'], where: 'window' },
  {
    id: 'next-failed',
    group: 'Time',
    keys: ['F8'],
    where: 'window',
  },
  {
    id: 'parting',
    group: 'Time',
    keys: ['d'],
    where: 'window',
  },
  {
    id: 'next-difference',
    group: 'Time',
    keys: ['F7'],
    where: 'window',
  },
  {
    id: 'previous-difference',
    group: 'Time',
    keys: ['Shift+F7'],
    where: 'window',
  },
  {
    id: 'read-on',
    group: 'Time',
    keys: ['j'],
    where: 'window',
  },
  {
    id: 'read-back',
    group: 'Time',
    keys: ['Shift+J'],
    where: 'window',
  },
  {
    id: 'uncover',
    group: 'Time',
    keys: ['u'],
    where: 'window',
  },
  {
    id: 'whole-time',
    group: 'Time',
    keys: ['z'],
    where: 'window',
  },
  { id: 'faster', group: 'Time', keys: ['+'], where: 'window' },
  { id: 'slower', group: 'Time', keys: ['-'], where: 'window' },

  { id: 'next-variant', group: 'Code', keys: ['v'], where: 'window' },
  { id: 'compare', group: 'Code', keys: ['c'], where: 'window' },
  { id: 'new-file', group: 'Code', keys: [], where: 'window' },
  { id: 'delete-file', group: 'Code', keys: [], where: 'window' },
  { id: 'reset-file', group: 'Code', keys: [], where: 'window' },
  {
    id: 'reset-lab',
    group: 'Code',
    keys: [],
    where: 'window',
  },
  { id: 'undo-reset', group: 'Code', keys: [], where: 'window' },
  {
    id: 'format',
    group: 'Code',
    keys: ['Shift+Alt+F'],
    where: 'anywhere',
  },
  {
    id: 'to-note',
    group: 'Code',
    keys: ['Mod+J'],
    where: 'anywhere',
  },
  { id: 'save', group: 'Code', keys: ['Mod+S'], where: 'anywhere' },
  {
    id: 'leave-editor',
    group: 'Code',
    keys: ['Escape Tab'],
    where: 'told',
  },

  ...exportCommands,
  ...studyCommands,

  {
    id: 'whole',
    group: 'Window',
    keys: ['i'],
    where: 'window',
  },
  {
    id: 'follow-text',
    group: 'Window',
    keys: ['Escape'],
    where: 'window',
  },
  { id: 'sql', group: 'Window', keys: ['q'], where: 'window' },
  {
    id: 'palette',
    group: 'Window',
    keys: ['Mod+K'],
    where: 'anywhere',
  },
  {
    id: 'catalogue',
    group: 'Window',
    keys: ['Mod+B'],
    where: 'anywhere',
  },
  { id: 'next-pane', group: 'Window', keys: ['F6'], where: 'anywhere' },
  {
    id: 'previous-pane',
    group: 'Window',
    keys: ['Shift+F6'],
    where: 'anywhere',
  },
  { id: 'theme-dark', group: 'Window', keys: [], where: 'window' },
  { id: 'theme-light', group: 'Window', keys: [], where: 'window' },
  {
    id: 'theme-system',
    group: 'Window',
    keys: [],
    where: 'window',
  },
  { id: 'density', group: 'Window', keys: [], where: 'window' },
  { id: 'reset-layout', group: 'Window', keys: [], where: 'window' },
  { id: 'zoom-in', group: 'Window', keys: ['Mod++'], where: 'told' },
  { id: 'zoom-out', group: 'Window', keys: ['Mod+-'], where: 'told' },
  { id: 'zoom-reset', group: 'Window', keys: ['Mod+0'], where: 'told' },

  { id: 'keys', group: 'Help', keys: ['?'], where: 'window' },
  {
    id: 'simulation-page',
    group: 'Help',
    keys: [],
    where: 'window',
  },
  { id: 'tour', group: 'Help', keys: [], where: 'window' },
  { id: 'about', group: 'Help', keys: [], where: 'window' },
] as const satisfies readonly CommandDefinition[]

export type CommandId = (typeof commandTable)[number]['id']

const byId = new Map<string, CommandDefinition>(commandTable.map((action) => [action.id, action]))

export function getCommandDefinition(id: CommandId): CommandDefinition {
  return byId.get(id)!
}
