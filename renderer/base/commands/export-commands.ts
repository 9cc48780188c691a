/** The commands that export a run. They are included in the command table. */

const withoutShortcut = { group: 'Run', keys: [], scope: 'window' } as const

export const exportCommands = [
  {
    id: 'save-view',
    group: 'Run',
    keys: ['s'],
    scope: 'window',
  },
  { id: 'save-svg', ...withoutShortcut },
  { id: 'save-png', ...withoutShortcut },
  { id: 'copy-picture', ...withoutShortcut },
  { id: 'save-time-bar', ...withoutShortcut },
  { id: 'save-otlp', ...withoutShortcut },
  { id: 'save-otlp-metrics', ...withoutShortcut },
  { id: 'save-otlp-logs', ...withoutShortcut },
  { id: 'save-chrome', ...withoutShortcut },
  { id: 'save-json', ...withoutShortcut },
  { id: 'save-csv', ...withoutShortcut },
  { id: 'save-metrics', ...withoutShortcut },
  { id: 'save-tables', ...withoutShortcut },
] as const
