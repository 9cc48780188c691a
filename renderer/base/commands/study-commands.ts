/**
 * The commands for flashcards, user data, and custom labs. They are included in the command table.
 */
export const studyCommands = [
  { id: 'cards', group: 'Study', keys: ['a'], scope: 'window' },
  {
    id: 'make-card',
    group: 'Study',
    keys: ['Shift+A'],
    scope: 'window',
  },
  { id: 'add-card', group: 'Study', keys: [], scope: 'window' },
  { id: 'mark-text', group: 'Study', keys: ['Shift+H'], scope: 'window' },
  { id: 'review-page', group: 'Window', keys: [], scope: 'window' },
  {
    id: 'save-anki',
    group: 'Window',
    keys: [],
    scope: 'window',
  },
  {
    id: 'save-data',
    group: 'Window',
    keys: [],
    scope: 'window',
  },
  {
    id: 'restore-data',
    group: 'Window',
    keys: [],
    scope: 'window',
  },
  { id: 'race-page', group: 'Window', keys: [], scope: 'window' },
  { id: 'new-lab', group: 'Window', keys: [], scope: 'window' },
  {
    id: 'copy-lab',
    group: 'Window',
    keys: [],
    scope: 'window',
  },
  { id: 'export-project', group: 'Window', keys: [], scope: 'window' },
  {
    id: 'own-lab',
    group: 'Window',
    keys: [],
    scope: 'window',
  },
] as const
