/** Describes how to make and observe each call that writes. The tests in this folder run them. */
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import type { ApiParams } from '../../app/contract/api.ts'
import type { ApiClient } from '../../app/contract/client.ts'
import type { WorkKind, WritingMethodName } from '../../app/contract/writing-methods.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import { createRecord } from '../../app/progress/interview/interview-progress.ts'
import { testLabFiles } from '../fixtures/test-backend.ts'
import { createTestFolder } from '../support/temporary-files.ts'

/** The first window writes `alpha`, and the second writes `beta`. */
export type Word = 'alpha' | 'beta'

/** Returns the token that the backend's process issues when the user chooses a folder. */
type GrantPath = (location: string) => string | Promise<string>

export interface WritingCall<M extends WritingMethodName> {
  /** The kind of work that a window watches in order to show the result. */
  readonly kind: WorkKind
  /**
   * What remains if both windows have prepared the call before either makes it. With `both`, both
   * changes apply. With `copy`, the later one applies, and the other text is in a copy. Only a
   * position or a mode may keep just the `last` value.
   */
  readonly keeps: 'both' | 'copy' | 'last'
  /** The initial files of the data folder. */
  readonly files?: Readonly<Record<string, string>>
  readonly needsApproval?: boolean
  /** Creates what the call needs, and returns its parameters. */
  prepare(api: ApiClient, word: Word, grantPath: GrantPath): ApiParams<M> | Promise<ApiParams<M>>
  /** Returns whether the call with this word has taken effect. */
  isStored(api: ApiClient, word: Word): Promise<boolean>
  /** Returns the text by which a copy is recognized, if that is not the word. */
  getCopiedText?(word: Word): string
}

const lab = 'outbox'
const challenge = 'url-shortener'
const at = '2026-01-01T00:00:00.000Z'
const baseHash = null
const pick = <Value>(word: Word, alpha: Value, beta: Value): Value =>
  word === 'alpha' ? alpha : beta
const has = async (result: unknown, text: string): Promise<boolean> =>
  JSON.stringify(await result).includes(text)
const lacks = async (result: unknown, text: string): Promise<boolean> => !(await has(result, text))

const getLab = (word: Word): string => pick(word, 'outbox', 'queue')
const getFile = (word: Word) => ({ lab: getLab(word), file: pick(word, 'order.ts', 'broker.ts') })
const getExercise = (word: Word) => ({ lab, exercise: pick(word, 'easy', 'simple') })
const hasEdit = async (api: ApiClient, word: Word): Promise<boolean> =>
  has((await api.openLab({ lab: getLab(word) })).workspaces, word)
const edits = { 'workspace/outbox/order.ts': '// alpha', 'workspace/queue/broker.ts': '// beta' }
const needsNoApproval = async (api: ApiClient, word: Word): Promise<boolean> =>
  (await api.reviewCode({ lab: getLab(word) })).files.length === 0

const customLabs = Object.fromEntries(
  ['alpha', 'beta'].flatMap((word) =>
    ['lab.ts', 'note.md'].map((file) => [
      `labs/my-${word}/${file}`,
      testLabFiles[`queue/${file}`]!,
    ]),
  ),
)
const listLabs = async (api: ApiClient) => (await api.catalogue()).labs.filter(({ own }) => own)

const createCard = (word: Word) => ({ lab, question: word, answer: 'Yes.', source: '#/review' })
const createReview = (word: Word) =>
  ({ lab, question: word, grade: pick(word, 3, 4), at }) as ApiParams<'addReview'>
async function countReviews(api: ApiClient, word: Word): Promise<number> {
  const { text } = await api.readDataFile({ file: 'reviews.jsonl' })
  return (text ?? '').split(word).length - 1
}

async function annotateBoard(api: ApiClient, word: Word): Promise<Board> {
  const { references } = await api.openBoard({ challenge })
  return { ...references[0]!, drawing: { notes: [{ x: 0, y: 0, text: word }] } }
}
const isOnBoard = async (api: ApiClient, word: Word): Promise<boolean> =>
  has((await api.openBoard({ challenge })).board, word)
const history = { undo: [], redo: [] }

async function createDesign(api: ApiClient, name: Word): Promise<{ challenge: string }> {
  return { challenge: (await api.createOwnDesign({ from: { name } })).id }
}
const findDesign = async (api: ApiClient, word: Word) =>
  (await api.listOwnDesigns()).designs.find(({ title }) => title === word)

const createUpload = (word: Word) => ({
  source: { name: word, files: [{ path: `${word}.md`, bytes: Buffer.from(`# ${word}`) }] },
})
const findNotebook = async (api: ApiClient, word: Word) =>
  (await api.listNotebooks()).notebooks.find(({ name }) => name === word)

async function finishRun(api: ApiClient, word: Word): Promise<number> {
  const done = new Promise((resolve) => api.on('done', resolve))
  const settings = { lab, variant: 'pattern', scenario: word, seed: 1, knobs: {}, faults: [] }
  const { run } = await api.startRun({ ...settings, history: false })
  await done
  return run
}
async function createReplay(api: ApiClient, word: Word): Promise<{ text: string }> {
  return { text: (await api.replayText({ run: await finishRun(api, word) })).text }
}

export const writingCalls: { readonly [M in WritingMethodName]: WritingCall<M> } = {
  saveFile: {
    kind: 'lab',
    keeps: 'copy',
    prepare: (_, word) => ({ lab, file: 'order.ts', text: `// ${word}`, baseHash }),
    isStored: async (api, word) => has((await api.openLab({ lab })).edits, word),
  },
  resetFile: {
    kind: 'lab',
    keeps: 'both',
    files: edits,
    prepare: (_, word) => {
      const target = getFile(word)
      return { ...target, baseHashes: { [target.file]: hashText(`// ${word}`) } }
    },
    isStored: async (api, word) => !(await hasEdit(api, word)),
  },
  restoreCodeBackup: {
    kind: 'lab',
    keeps: 'both',
    files: edits,
    prepare: async (api, word) => {
      await api.resetFile({ lab: getLab(word) })
      const { backups } = await api.listCodeBackups({ lab: getLab(word) })
      return { lab: getLab(word), id: backups[0]!.id }
    },
    isStored: hasEdit,
  },
  copyEarlierWork: {
    kind: 'lab',
    keeps: 'both',
    files: {
      'answers/outbox/gone/order.ts': '// alpha',
      'answers/queue/gone/broker.ts': '// beta',
    },
    prepare: (_, word) => ({
      lab: getLab(word),
      id: `answers/${getLab(word)}/gone`,
      workspace: 'variant:pattern',
    }),
    isStored: hasEdit,
  },
  acceptStartingCode: {
    kind: 'lab',
    keeps: 'both',
    files: {
      ...edits,
      ...Object.fromEntries(Object.keys(edits).map((file) => [`${file}.start`, 'earlier()'])),
    },
    prepare: (_, word) => ({ lab: getLab(word), workspace: 'variant:pattern', action: 'keep' }),
    isStored: async (api, word) =>
      !(await api.openLab({ lab: getLab(word) })).outdatedWorkspaces?.length,
  },
  approveCode: {
    kind: 'lab',
    keeps: 'both',
    files: edits,
    needsApproval: true,
    prepare: async (api, word) => {
      const { files } = await api.reviewCode({ lab: getLab(word) })
      return { lab: getLab(word), hashes: files.map(({ hash }) => hash) }
    },
    isStored: needsNoApproval,
  },
  confirmOwnCode: {
    kind: 'lab',
    keeps: 'both',
    files: edits,
    needsApproval: true,
    prepare: () => ({ isOwn: true }),
    isStored: needsNoApproval,
  },
  saveNote: {
    kind: 'lab',
    keeps: 'copy',
    prepare: (_, word) => ({ lab, text: word, baseHash }),
    isStored: async (api, word) => (await api.openLab({ lab })).ownNote === word,
  },
  saveRaceFile: {
    kind: 'races',
    keeps: 'copy',
    prepare: (_, word) => ({ name: 'own', text: `-- ${word}`, baseHash }),
    isStored: (api, word) => has(api.readRaceFiles(), word),
  },

  createLab: {
    kind: 'catalogue',
    keeps: 'both',
    prepare: () => ({}),
    isStored: async (api, word) => (await listLabs(api)).length >= pick(word, 1, 2),
  },
  copyLab: {
    kind: 'catalogue',
    keeps: 'both',
    prepare: (_, word) => ({ lab: getLab(word) }),
    isStored: (api, word) => has(listLabs(api), `"my-${getLab(word)}"`),
  },
  saveLabFile: {
    kind: 'lab',
    keeps: 'copy',
    files: customLabs,
    prepare: (_, word) => ({ lab: 'my-alpha', file: 'checks.ts', text: `// ${word}`, baseHash }),
    isStored: async (api, word) =>
      (await api.openLab({ lab: 'my-alpha' })).definition['checks.ts'] === `// ${word}`,
  },
  renameLab: {
    kind: 'catalogue',
    keeps: 'both',
    files: customLabs,
    prepare: (_, word) => ({ lab: `my-${word}`, title: `Renamed ${word}` }),
    isStored: (api, word) => has(listLabs(api), `Renamed ${word}`),
  },
  removeLab: {
    kind: 'catalogue',
    keeps: 'both',
    files: customLabs,
    prepare: (_, word) => ({ lab: `my-${word}` }),
    isStored: (api, word) => lacks(listLabs(api), `my-${word}`),
  },
  restoreLab: {
    kind: 'catalogue',
    keeps: 'both',
    files: customLabs,
    prepare: async (api, word) => {
      await api.removeLab({ lab: `my-${word}` })
      return { lab: `my-${word}` }
    },
    isStored: (api, word) => has(listLabs(api), `my-${word}`),
  },

  markProgress: {
    kind: 'results',
    keeps: 'both',
    prepare: (_, word) => ({ lab: getLab(word), progress: 'run' }),
    isStored: async (api, word) =>
      (await api.catalogue()).labs.find(({ id }) => id === getLab(word))!.progress === 'run',
  },
  markExercise: {
    kind: 'results',
    keeps: 'both',
    prepare: (_, word) => ({ ...getExercise(word), solved: true }),
    isStored: async (api, word) =>
      (await api.openLab({ lab })).summary.solved.includes(getExercise(word).exercise),
  },
  createStarterFolder: {
    kind: 'results',
    keeps: 'both',
    prepare: async (_, word, grantPath) => ({
      ...getExercise(word),
      language: 'python',
      grant: await grantPath(createTestFolder('orrery-saving-starter-')),
    }),
    isStored: async (api, word) =>
      (await api.readStarterStatus({ ...getExercise(word), language: 'python' })).isCreated,
  },
  saveAnswer: {
    kind: 'predictions',
    keeps: 'copy',
    prepare: (_, word) => ({
      lab,
      question: 'Why?',
      answer: { said: word, shown: null },
      baseHash,
    }),
    isStored: async (api, word) => has((await api.openLab({ lab })).answers, word),
  },
  saveGuideRecord: {
    kind: 'guides',
    keeps: 'copy',
    prepare: (_, word) => ({
      record: { kind: 'answer', guide: 'estimation', question: 'servers', attempts: [word], at },
      baseHash,
    }),
    isStored: async (api, word) =>
      has((await api.openGuide({ guide: 'estimation' })).records, `"attempts":["${word}"]`),
  },
  saveCourseRecord: {
    kind: 'catalogue',
    keeps: 'last',
    prepare: (_, section) => ({
      record: { kind: 'position', course: 'large-scale-systems', chapter: 'a', section, at },
    }),
    isStored: async (api, word) => (await api.catalogue()).courses![0]!.position?.section === word,
  },
  savePreferences: {
    kind: 'preferences',
    keeps: 'both',
    prepare: (_, word) => ({
      changedEntries: [{ path: ['expectedQuestions'], value: [word], baseItems: [] }],
    }),
    isStored: (api, word) => has(api.readPreferences(), word),
  },
  saveInput: {
    kind: 'inputs',
    keeps: 'copy',
    prepare: (_, word) => {
      const input = { kind: 'send', atMs: 0, to: 'order', sql: `select '${word}'` } as const
      return { saved: { id: 'input', at, lab, workspace: 'variant:pattern', input }, baseHash }
    },
    isStored: (api, word) => has(api.listInputs({ lab }), word),
  },

  keepCard: {
    kind: 'cards',
    keeps: 'copy',
    files: { 'cards.jsonl': `${JSON.stringify({ ...createCard('alpha'), question: 'Why?' })}\n` },
    prepare: (_, word) => {
      const base = { question: 'Why?', answer: 'Yes.' }
      const card = { ...createCard(word), ...base, id: crypto.randomUUID() }
      return { card: { ...card, answer: word, releasedQuestion: base.question }, base }
    },
    isStored: async (api, word) => {
      const own = (await api.study()).cards.filter(({ source }) => source)
      return own.length === 1 && own[0]!.answer === word
    },
  },
  removeCard: {
    kind: 'cards',
    keeps: 'both',
    prepare: async (api, question) => {
      await api.keepCard({ card: createCard(question), base: null })
      return { lab, question }
    },
    isStored: (api, word) => lacks(api.study(), word),
  },
  addReview: {
    kind: 'cards',
    keeps: 'both',
    prepare: (_, word) => createReview(word),
    isStored: async (api, word) => (await countReviews(api, word)) === 1,
  },
  undoReview: {
    kind: 'cards',
    keeps: 'both',
    prepare: async (api, word) => {
      await api.addReview(createReview(word))
      return createReview(word)
    },
    isStored: async (api, word) => (await countReviews(api, word)) === 0,
  },

  saveMark: {
    kind: 'marks',
    keeps: 'copy',
    prepare: (_, note) => {
      const passage = { source: '#outbox', title: '', subject: lab, quote: 'Outbox', before: '' }
      return { mark: { ...passage, id: 'mark', at, note, isRemoved: false }, baseHash }
    },
    isStored: (api, word) => has(api.listMarks(), word),
  },
  addNotebook: {
    kind: 'notebooks',
    keeps: 'both',
    prepare: (_, word) => createUpload(word),
    isStored: async (api, word) => (await findNotebook(api, word)) !== undefined,
  },
  saveNotebookRecord: {
    kind: 'notebooks',
    keeps: 'both',
    prepare: async (api, name) => {
      const { id: notebook } = await api.addNotebook(createUpload(name))
      return { record: { kind: 'notebook', notebook, name, isRemoved: true, at } }
    },
    isStored: async (api, word) => (await findNotebook(api, word)) === undefined,
  },
  deleteNotebookCopies: {
    kind: 'notebooks',
    keeps: 'both',
    prepare: async (api, word) => {
      const { id: notebook } = await api.addNotebook(createUpload(word))
      return { notebook, files: [`${word}.md`] }
    },
    isStored: async (api, word) =>
      lacks(api.listOnlyCopies({ notebook: (await findNotebook(api, word))!.id }), word),
  },

  saveBoard: {
    kind: 'board',
    keeps: 'copy',
    prepare: async (api, word) => {
      return { challenge, board: await annotateBoard(api, word), history, baseHash }
    },
    isStored: isOnBoard,
  },
  continueInCode: {
    kind: 'board',
    keeps: 'copy',
    prepare: async (api, word) => {
      return { challenge, stage: 1, board: await annotateBoard(api, word), baseHash }
    },
    isStored: async (api, word) =>
      (await isOnBoard(api, word)) && (await api.openBoard({ challenge })).mode === 'code',
  },
  resetBoard: {
    kind: 'board',
    keeps: 'both',
    prepare: async (api) => {
      await api.saveBoard({ challenge, board: await annotateBoard(api, 'alpha'), history })
      return { challenge }
    },
    isStored: async (api) =>
      !(await isOnBoard(api, 'alpha')) &&
      has((await api.openBoard({ challenge })).backups, 'alpha'),
  },
  setDesignMode: {
    kind: 'board',
    keeps: 'both',
    prepare: () => ({ challenge, mode: 'code' }),
    isStored: async (api) => (await api.openBoard({ challenge })).mode === 'code',
  },
  saveDebriefAnswer: {
    kind: 'board',
    keeps: 'copy',
    prepare: (_, text) => ({ challenge, key: 'why', text, baseHash }),
    isStored: async (api, word) => (await api.openBoard({ challenge })).answers.why === word,
  },
  saveEstimate: {
    kind: 'challenges',
    keeps: 'copy',
    prepare: (_, word) => {
      return { challenge, stage: 1, cores: pick(word, 1, 2), databases: 1, bill: 1, baseHash }
    },
    isStored: async (api, word) =>
      (await api.challengeProgress({ challenge })).estimates[0]?.cores === pick(word, 1, 2),
    getCopiedText: (word) => `"cores":${pick(word, 1, 2)}`,
  },
  submitDesign: {
    kind: 'challenges',
    keeps: 'both',
    // A design with an error has a result without a run.
    prepare: (_, word) => ({ challenge, stage: pick(word, 1, 2), code: { 'system.ts': word } }),
    isStored: async (api, word) =>
      (await api.challengeProgress({ challenge })).results.some(
        ({ stage }) => stage === pick(word, 1, 2),
      ),
  },
  saveInterview: {
    kind: 'interviews',
    keeps: 'copy',
    prepare: async (api, word) => {
      const record = createRecord((await api.openBoard({ challenge })).start, at, false)
      return { record: { ...record, answers: { why: [word] } }, baseHash }
    },
    isStored: async (api, word) => has((await api.openInterviews({ challenge })).records, word),
  },

  createOwnDesign: {
    kind: 'catalogue',
    keeps: 'both',
    prepare: (_, name) => ({ from: { name } }),
    isStored: async (api, word) => (await findDesign(api, word)) !== undefined,
  },
  deleteOwnDesign: {
    kind: 'catalogue',
    keeps: 'both',
    prepare: createDesign,
    isStored: async (api, word) => has((await api.listOwnDesigns()).deleted, word),
  },
  restoreOwnDesign: {
    kind: 'catalogue',
    keeps: 'both',
    prepare: async (api, word) => {
      const design = await createDesign(api, word)
      await api.deleteOwnDesign(design)
      return design
    },
    isStored: async (api, word) => (await findDesign(api, word)) !== undefined,
  },
  testOwnDesign: {
    kind: 'challenges',
    keeps: 'both',
    prepare: async (api, name) => {
      const example = (await api.listOwnDesigns()).examples[0]!.id
      const { id } = await api.createOwnDesign({ from: { example } })
      const { board } = await api.openBoard({ challenge: id })
      const named = { ...board!, model: { ...board!.model!, name } }
      await api.saveBoard({ challenge: id, board: named, history })
      return { challenge: id, code: { 'system.ts': name } }
    },
    isStored: async (api, word) => {
      const { id } = (await findDesign(api, word))!
      return (await api.readOwnTest({ challenge: id, mode: 'code' })).test !== null
    },
  },

  keepPastRun: {
    kind: 'runs',
    keeps: 'both',
    prepare: async (api, title) => {
      return { run: await finishRun(api, title), title, verdict: '', failed: false }
    },
    isStored: (api, word) => has(api.pastRuns(), word),
  },
  keepReplay: {
    kind: 'runs',
    keeps: 'both',
    prepare: createReplay,
    isStored: (api, word) => has(api.keptReplays(), word),
  },
  removeReplay: {
    kind: 'runs',
    keeps: 'both',
    prepare: async (api, word) => api.keepReplay(await createReplay(api, word)),
    isStored: (api, word) => lacks(api.keptReplays(), word),
  },

  restoreDataFile: {
    kind: 'cards',
    keeps: 'both',
    prepare: (_, word) => ({ file: 'cards.jsonl', text: JSON.stringify(createCard(word)) }),
    isStored: (api, word) => has(api.study(), word),
  },
  applyImport: {
    kind: 'cards',
    keeps: 'both',
    prepare: async (api, word) => {
      await api.keepCard({ card: createCard(word), base: null })
      await api.startExport()
      await api.uploadImport({ offset: 0, ...(await api.readExport({ offset: 0 })) })
      await api.removeCard({ lab, question: word })
      await api.previewImport()
      return {}
    },
    isStored: (api, word) => has(api.study(), word),
  },
}
