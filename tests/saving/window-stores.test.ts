/** The stores of two windows share their work. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test, vi } from 'vitest'
import { findPredictionQuestions } from '../../app/content/lesson/find-lesson-links.ts'
import { parseMarkdownBlocks } from '../../app/content/lesson/parse-markdown-blocks.ts'
import type { StudyCard } from '../../app/contract/study.ts'
import {
  createDataFolder,
  loadWindowModules,
  openApp,
  openWindow,
  type TestApp,
} from './two-windows.ts'

const downloadFile = vi.hoisted(() => vi.fn())
vi.mock('../../renderer/base/controls/download.ts', () => ({ downloadFile }))

const soon = { interval: 5, timeout: 10_000 }
const lab = 'outbox'
const card: StudyCard = { lab, question: 'Why twice?', answer: 'A retry.', source: '#/review' }
const withCard = { 'cards.jsonl': `${JSON.stringify(card)}\n` }

async function startWindow(app: TestApp) {
  const window = openWindow(app, {
    ...(await loadWindowModules()),
    ...(await import('../../renderer/base/store/catalog.ts')),
    ...(await import('../../renderer/base/store/edit-code.ts')),
    ...(await import('../../renderer/base/store/lab.ts')),
    ...(await import('../../renderer/base/store/open-lab.ts')),
    ...(await import('../../renderer/base/store/preferences.ts')),
    ...(await import('../../renderer/base/store/save-code.ts')),
    ...(await import('../../renderer/panes/lesson/quiz-answers.ts')),
    ...(await import('../../renderer/screens/races/race-files.ts')),
    ...(await import('../../renderer/screens/study/anki-export.ts')),
    ...(await import('../../renderer/screens/study/custom-cards.ts')),
    ...(await import('../../renderer/screens/study/flashcard-store.ts')),
  })
  window.watchCardsAndReviews()
  window.watchSavedAnswers()
  await Promise.all([window.loadPreferences(), window.loadCatalogue()])
  await window.loadCardsAndReviews()
  const listOwnCards = () => window.flashcardStore.get().cards!.filter(({ source }) => source)
  /** Opens the form of the first own card, and returns a function that saves it. */
  const editCard = () => {
    window.draftCardEdit(listOwnCards()[0]!)
    const draft = window.flashcardStore.get().draft!
    return (typed: Partial<StudyCard>) => window.saveCustomCard({ ...draft, ...typed }, draft)
  }
  return { ...window, listOwnCards, editCard }
}

async function startTwoWindows(files: Record<string, string> = {}) {
  const app = openApp(createDataFolder(files))
  const readCopies = () => app.conflicts.map(({ copy }) => readFileSync(copy, 'utf8'))
  return { readCopies, first: await startWindow(app), second: await startWindow(app) }
}

test.for([
  ['a new card', card],
  ['an edited card', { ...card, id: crypto.randomUUID(), releasedQuestion: card.question }],
] as const)('two forms of %s make one card, which has the change of each', async ([, stored]) => {
  const files = { 'cards.jsonl': `${JSON.stringify(stored)}\n` }
  const { first, second, readCopies } = await startTwoWindows(files)
  const [saveFirst, saveSecond] = [first.editCard(), second.editCard()]
  await saveFirst({ answer: 'The relay retries.' })
  await saveSecond({ question: 'Why is it sent twice?' })
  const merged = { question: 'Why is it sent twice?', answer: 'The relay retries.' }
  for (const window of [first, second])
    await expect.poll(window.listOwnCards, soon).toMatchObject([merged])
  expect(readCopies()).toEqual([])

  const [renameFirst, renameSecond] = [first.editCard(), second.editCard()]
  await renameFirst({ question: 'First?' })
  await renameSecond({ question: 'Second?' })
  await expect.poll(first.listOwnCards, soon).toMatchObject([{ question: 'Second?' }])
  expect(readCopies()).toEqual([expect.stringContaining('First?')])
})

test('a card that takes the question of an unseen card keeps that one in a copy', async () => {
  const { first, second, readCopies } = await startTwoWindows(withCard)
  const save = second.editCard()
  await first.saveCustomCard({ ...card, question: 'Taken?', answer: 'Mine.' })
  await save({ question: 'Taken?' })
  expect(second.listOwnCards()).toMatchObject([{ question: 'Taken?', answer: card.answer }])
  expect(readCopies()).toEqual([expect.stringContaining('Mine.')])
})

test('a window exports a new card of another window, and does not ask a rated one', async () => {
  const { first, second } = await startTwoWindows(withCard)
  const round = { lab: null, startedMs: 0, card: second.listOwnCards()[0]!, done: 0, left: 1 }
  second.flashcardStore.set({ round })
  await first.saveCustomCard({ ...card, question: 'What is new?' })
  for (const due of first.getCardsDueNow()) await first.gradeFlashcard(due, 3)
  await expect.poll(() => second.flashcardStore.get().reviews, soon).toHaveLength(2)
  expect(second.getCardsDueNow()).toEqual([])
  await second.refreshReviewRound()
  expect(second.flashcardStore.get().round).toMatchObject({ card: null, left: 0 })
  await second.exportCardsToAnki()
  expect(downloadFile.mock.lastCall![1].join()).toContain('What is new?')
})

test.for(['online', 'offline'])('the interview plan keeps the choices made %s', async (state) => {
  const files = { 'preferences.json': JSON.stringify({ expectedQuestions: ['chat', 'feed'] }) }
  const { first, second } = await startTwoWindows(files)
  const list = (window: typeof first) => window.preferencesStore.get().expectedQuestions
  if (state === 'offline') second.cut()
  first.updatePreferences({ expectedQuestions: ['chat', 'url-shortener', 'bank'] })
  first.flushPreferences()
  await first.flushPendingSaves()
  second.updatePreferences({ expectedQuestions: [...list(second), 'file-sync'] })
  second.flushPreferences()
  await second.flushPendingSaves()
  if (state === 'offline') second.restore()
  const all = ['chat', 'url-shortener', 'bank', 'file-sync']
  for (const window of [first, second]) await expect.poll(() => list(window), soon).toEqual(all)
})

test('a window follows the plan of another window, but keeps its own layout', async () => {
  const { first, second } = await startTwoWindows()
  first.updatePreferences({ interviewDate: '2030-05-04', sizes: { 'upper.note': 480 } })
  await expect.poll(() => second.preferencesStore.get().interviewDate, soon).toBe('2030-05-04')
  expect(second.preferencesStore.get().sizes).toEqual({})
})

test('a conflict keeps both guesses', async () => {
  const { first, second, readCopies } = await startTwoWindows()
  second.cut()
  first.updatePreferences({ guesses: { note: 'twice as fast' } })
  const readGuesses = async () => (await first.client.readPreferences()).guesses
  await expect.poll(readGuesses, { ...soon, interval: 100 }).toEqual({ note: 'twice as fast' })
  second.updatePreferences({ guesses: { note: 'slower' } })
  second.restore()
  await expect.poll(() => first.preferencesStore.get().guesses, soon).toEqual({ note: 'slower' })
  expect(readCopies()).toEqual([expect.stringContaining('twice as fast')])
})

test('a window follows the answer to a prediction, and its reset', async () => {
  const { first, second, readCopies } = await startTwoWindows()
  const lesson = readFileSync('patterns/retry/note.md', 'utf8')
  const question = findPredictionQuestions(parseMarkdownBlocks(lesson))[0]!
  for (const window of [first, second]) window.addSavedAnswers(lab, {})
  first.recordPredictionAnswer(lab, question, { chosen: 'Twice', verdict: null })
  await expect.poll(() => second.findUndecidedAnswer(lab, question)?.chosen, soon).toBe('Twice')
  second.recordPredictionAnswer(lab, question, null)
  await expect.poll(() => first.isQuestionUnanswered(lab, question), soon).toBe(true)
  expect(readCopies()).toEqual([])
})

test('a window follows the transactions of another, and a conflict keeps both', async () => {
  const { first, second, readCopies } = await startTwoWindows({ 'races/own.sql': '-- stored' })
  for (const window of [first, second]) {
    window.watchRaceFiles()
    await expect.poll(() => window.getRaceText('own'), soon).toBe('-- stored')
  }
  first.editRaceFile('deadlock', '-- edited')
  await expect.poll(() => second.getRaceText('deadlock'), soon).toBe('-- edited')
  second.cut()
  second.editRaceFile('own', '-- offline')
  first.editRaceFile('own', '-- online')
  await Promise.all([first.flushRaceFiles(), second.flushRaceFiles()])
  expect(second.raceFilesStore.get()).toMatchObject({ saving: 'notSaved', isConnected: false })
  second.restore()
  await expect.poll(() => first.getRaceText('own'), soon).toBe('-- offline')
  await expect.poll(() => second.raceFilesStore.get().saving, soon).toBe('saved')
  expect(readCopies()).toEqual(['-- online'])
})

test('an export contains the transactions, and an open page shows imported ones', async () => {
  const source = await startWindow(openApp(createDataFolder({ 'races/own.sql': '-- mine' })))
  const { first, second } = await startTwoWindows()
  second.watchRaceFiles()
  await source.client.startExport()
  await first.client.uploadImport({ offset: 0, ...(await source.client.readExport({ offset: 0 })) })
  const { files } = await first.client.previewImport()
  expect(files).toContainEqual(expect.objectContaining({ file: 'races/own.sql', hasCode: true }))
  await first.client.applyImport({})
  await expect.poll(() => second.getRaceText('own'), soon).toBe('-- mine')
})

test('code that was typed offline counts as saved when the connection is back', async () => {
  const app = openApp(createDataFolder())
  const window = await startWindow(app)
  await window.openLab({ lab })
  window.cut()
  window.editFile('order.ts', '// offline')
  await window.flushPendingCodeEdits()
  expect(window.labStore.get().saving).toBe('failed')
  window.restore()
  await expect.poll(() => window.labStore.get().saving, soon).toBe('saved')
  expect(window.noticeStore.get().notices).toEqual([])
  const file = path.join(app.dataFolder, 'workspace/outbox/order.ts')
  expect(readFileSync(file, 'utf8')).toBe('// offline')
})
