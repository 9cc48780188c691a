/**
 * Lists the methods with which a window changes stored work. The dispatcher announces each such
 * call to the other windows, and a window's client repeats those that a lost connection interrupts.
 */

/** The parts of the stored work that a window can read again independently. */
const workKinds = [
  'board',
  'cards',
  'catalogue',
  'challenges',
  'guides',
  'inputs',
  'interviews',
  'lab',
  'marks',
  'notebooks',
  'predictions',
  'preferences',
  'races',
  'results',
  'runs',
] as const
export type WorkKind = (typeof workKinds)[number]

export interface WritingMethod {
  /**
   * What happens to a call if the connection is lost:
   *
   * - `draft`: It fails, and the window's draft tracker sends its newest text later.
   * - `change`: The client repeats it when the connection is back, which must be harmless.
   * - `command`: It fails, and the user decides whether to repeat it.
   */
  readonly rule: 'draft' | 'change' | 'command'
  readonly kinds: readonly WorkKind[]
}

const draft = (...kinds: WorkKind[]): WritingMethod => ({ rule: 'draft', kinds })
const change = (...kinds: WorkKind[]): WritingMethod => ({ rule: 'change', kinds })
const command = (...kinds: WorkKind[]): WritingMethod => ({ rule: 'command', kinds })

export const writingMethods = {
  saveBoard: draft('board'),
  saveDebriefAnswer: draft('board'),
  saveFile: draft('lab'),
  saveInterview: draft('interviews'),
  saveLabFile: draft('lab'),
  saveMark: draft('marks'),
  saveNote: draft('lab'),
  saveRaceFile: draft('races'),

  addReview: change('cards'),
  keepCard: change('cards'),
  markExercise: change('results'),
  markProgress: change('results'),
  saveAnswer: change('predictions'),
  saveCourseRecord: change('catalogue'),
  saveEstimate: change('challenges'),
  saveGuideRecord: change('guides', 'catalogue'),
  saveInput: change('inputs'),
  saveNotebookRecord: change('notebooks'),
  savePreferences: change('preferences'),
  undoReview: change('cards'),

  acceptStartingCode: command('lab'),
  addNotebook: command('notebooks', 'marks'),
  applyImport: command(...workKinds),
  approveCode: command('lab'),
  confirmOwnCode: command('lab'),
  continueInCode: command('board', 'lab'),
  copyEarlierWork: command('lab'),
  copyLab: command('catalogue', 'cards'),
  createLab: command('catalogue', 'cards'),
  createOwnDesign: command('catalogue', 'board'),
  createStarterFolder: command('results'),
  deleteNotebookCopies: command('notebooks', 'marks'),
  deleteOwnDesign: command('catalogue', 'board'),
  keepPastRun: command('runs'),
  keepReplay: command('runs'),
  removeCard: command('cards'),
  removeLab: command('catalogue', 'cards'),
  removeReplay: command('runs'),
  renameLab: command('catalogue', 'lab'),
  resetBoard: command('board'),
  resetFile: command('lab'),
  restoreCodeBackup: command('lab'),
  restoreDataFile: command(...workKinds),
  restoreLab: command('catalogue', 'cards'),
  restoreOwnDesign: command('catalogue', 'board'),
  setDesignMode: command('board'),
  submitDesign: command('challenges', 'catalogue'),
  testOwnDesign: command('challenges'),
} satisfies Record<string, WritingMethod>

export type WritingMethodName = keyof typeof writingMethods

export function findWritingMethod(name: unknown): WritingMethod | undefined {
  return typeof name === 'string' && Object.hasOwn(writingMethods, name)
    ? writingMethods[name as WritingMethodName]
    : undefined
}
