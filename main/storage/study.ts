import path from 'node:path'
import { type ExerciseResult, isResult } from '../../app/contract/exercises.ts'
import { isCard, isReview, type StudyCard } from '../../app/contract/study.ts'
import type { Review } from '../../app/study/schedule.ts'
import { AtomicWriter } from './atomic-writer.ts'
import type { Say } from './json-file.ts'
import { type Entry, Lines } from './jsonl-file.ts'

/** Stores card reviews, custom cards, and exercise results in JSON Lines files. */
export class Study {
  readonly reviews: Lines<Review>
  readonly cards: Lines<StudyCard>
  readonly results: Lines<ExerciseResult>

  readonly #writer: AtomicWriter

  constructor(folder: string, writer = new AtomicWriter(), notify?: Say) {
    const openFile = <Value extends object>(file: string, entryType: Entry<Value>) =>
      new Lines(path.join(folder, file), entryType, writer, notify)
    this.#writer = writer
    this.reviews = openFile('reviews.jsonl', {
      called: 'Your card reviews',
      isValid: isReview,
    })
    this.cards = openFile('cards.jsonl', { called: 'Your custom cards', isValid: isCard })
    this.results = openFile('results.jsonl', {
      called: 'Your exercise results',
      isValid: isResult,
    })
  }

  /** Resolves when every pending write has completed or failed. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }

  /** Writes all pending changes synchronously. */
  flushNow(): void {
    this.#writer.flushNow()
  }
}
