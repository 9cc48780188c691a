/** What a reader has of cards, and what their answers to exercises came to. */
import path from 'node:path'
import { type ExerciseResult, isResult } from '../../app/contract/exercises.ts'
import { isCard, isReview, type StudyCard } from '../../app/contract/study.ts'
import type { Review } from '../../app/study/schedule.ts'
import { Writer } from './atomic-writer.ts'
import type { Say } from './json-file.ts'
import { type Entry, Lines } from './jsonl-file.ts'

/** `reviews.jsonl`, `cards.jsonl` and `results.jsonl`. */
export class Study {
  readonly reviews: Lines<Review>
  readonly cards: Lines<StudyCard>
  readonly results: Lines<ExerciseResult>

  readonly #writer: Writer

  constructor(folder: string, writer = new Writer(), say?: Say) {
    const lines = <Value extends object>(file: string, entry: Entry<Value>) =>
      new Lines(path.join(folder, file), entry, writer, say)
    this.#writer = writer
    this.reviews = lines('reviews.jsonl', { called: 'What you said to cards', isValid: isReview })
    this.cards = lines('cards.jsonl', { called: 'The cards that you made', isValid: isCard })
    this.results = lines('results.jsonl', {
      called: 'What your answers came to',
      isValid: isResult,
    })
  }

  /** Resolves when everything is on the disk. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }

  /** Puts everything on the disk before it returns. */
  flushNow(): void {
    this.#writer.flushNow()
  }
}
