/**
 * The commands for flashcards, user data, and custom labs. They are included in the command table.
 */
export const studyCommands = [
  { id: 'cards', group: 'Window', keys: ['a'], where: 'window' },
  {
    id: 'make-card',
    group: 'Window',
    keys: ['Shift+A'],
    where: 'window',
  },
  {
    id: 'save-anki',
    group: 'Window',
    keys: [],
    where: 'window',
  },
  {
    id: 'save-data',
    group: 'Window',
    keys: [],
    where: 'window',
  },
  {
    id: 'restore-data',
    group: 'Window',
    keys: [],
    where: 'window',
  },
  {
    id: 'copy-lab',
    group: 'Window',
    keys: [],
    where: 'window',
  },
  {
    id: 'own-lab',
    group: 'Window',
    keys: [],
    where: 'window',
  },
] as const
