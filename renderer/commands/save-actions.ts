/** What can be saved of a run; part of the one table of actions. */

const silent = { group: 'Run', keys: [], where: 'window' } as const

/** Rows of the table. */
export const saveActions = [
  {
    id: 'save-view',
    group: 'Run',
    keys: ['s'],
    where: 'window',
  },
  { id: 'save-svg', ...silent },
  { id: 'save-png', ...silent },
  { id: 'copy-picture', ...silent },
  { id: 'save-time-bar', ...silent },
  { id: 'save-otlp', ...silent },
  { id: 'save-otlp-metrics', ...silent },
  { id: 'save-otlp-logs', ...silent },
  { id: 'save-chrome', ...silent },
  { id: 'save-json', ...silent },
  { id: 'save-csv', ...silent },
  { id: 'save-metrics', ...silent },
  { id: 'save-tables', ...silent },
] as const
