/** Compares the cost of saving with a usual study history and with ten times as much. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { getStartingBoard } from '../app/design/whiteboard/kit-library.ts'
import { createRecord } from '../app/progress/interview/interview-progress.ts'
import { StudyStore } from '../main/storage/flashcard-store.ts'
import { readChallenges } from '../workers/read-challenges.ts'
import { measureInterleaved } from './measure.ts'
import type { Sample } from './suites.ts'

/** This many saves include a compaction of the larger file. */
const saves = 600
const board = getStartingBoard(readChallenges('patterns').find(({ id }) => id === 'url-shortener')!)
const toTime = (index: number): string => new Date(index * 60_000).toISOString()
const createReview = (index: number) =>
  ({
    lab: 'retry',
    question: `Which failures should client ${index} retry?`,
    grade: 3,
    at: toTime(index),
  }) as const
const createInterview = (index: number) => ({
  ...createRecord(board, toTime(index), true),
  answers: { notes: ['An answer. '.repeat(500)] },
})

async function measureSaves(scale: number): Promise<number> {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-bench-'))
  const write = (file: string, length: number, create: (index: number) => object): void => {
    const lines = Array.from({ length }, (_, index) => `${JSON.stringify(create(index))}\n`)
    writeFileSync(path.join(folder, file), lines.join(''))
  }
  try {
    write('reviews.jsonl', 5_000 * scale, createReview)
    write('interviews.jsonl', 30 * scale, createInterview)
    const study = new StudyStore(folder)
    const { reviews, interviews } = study
    // The app reads each file when its page opens.
    const [review, interview] = [reviews.all()[0]!, interviews.all()[0]!]
    const start = process.cpuUsage()
    for (let count = 0; count < saves; count++)
      await Promise.all([reviews.add(review), interviews.add(interview), study.flush()])
    const { user, system } = process.cpuUsage(start)
    return (user + system) / 1_000
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

export const measure = (): Promise<Sample> =>
  measureInterleaved({ save: () => measureSaves(10), 'save-usual': () => measureSaves(1) })
