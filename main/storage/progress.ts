/** How far the reader has come: a stage for each lab, exercises solved, questions answered. */
import path from 'node:path'
import { type LessonAnswer, lessonAnswer } from '../../app/contract/study.ts'
import type { Json } from '../../app/protocol/schemas.ts'
import { type LabProgress, progress as stage } from '../../app/protocol/schemas.ts'
import type { Writer } from './atomic-writer.ts'
import { type Changes, Entries, type Say } from './json-file.ts'

/** `progress.json`, `exercises.json` and `answers.json`. */
export class ProgressFiles {
  /** Lab → stage. */
  readonly #labs: Entries
  /** Lab → solved exercise → when, as an ISO date. */
  readonly #exercises: Entries
  /** Lab → question of its lesson → what was said. */
  readonly #answers: Entries
  readonly #say: Say
  /** That nothing can be saved is known to the reader. */
  readonly #isRefused: () => boolean

  constructor(folder: string, writer: Writer, say: Say, isRefused: () => boolean) {
    this.#labs = new Entries(path.join(folder, 'progress.json'), writer, say)
    this.#exercises = new Entries(path.join(folder, 'exercises.json'), writer, say)
    this.#answers = new Entries(path.join(folder, 'answers.json'), writer, say)
    this.#say = say
    this.#isRefused = isRefused
  }

  /** What this Orrery does not understand, in words. */
  unknown(): string[] {
    const words = (value: Json) => JSON.stringify(value).slice(0, 40)
    return [
      ...[...this.#labs.all()].flatMap(([lab, value]) =>
        isStage(value) ? [] : [`the progress ${words(value)} of ${lab}`],
      ),
      ...[...this.#exercises.all()].flatMap(([lab, value]) =>
        entriesOf(value) === null ? [`the exercises ${words(value)} of ${lab}`] : [],
      ),
      ...[...this.#answers.all()].flatMap(([lab, value]) =>
        entriesOf(value) === null ? [`the answers ${words(value)} of ${lab}`] : [],
      ),
    ]
  }

  of(lab: string): LabProgress {
    const value = this.#labs.all().get(lab)
    if (value === undefined) return 'new'
    // Whoever wrote another word there knew the lab.
    return isStage(value) ? value : 'opened'
  }

  /** Raises a lab's stage, or clears it for `new`; answers whether that changed anything. */
  raise(lab: string, to: LabProgress): boolean {
    const before = this.#labs.all().get(lab)
    if (to === 'new') {
      const begun = [
        ...(before === undefined ? [] : [this.#labs]),
        ...(this.solved(lab).length === 0 ? [] : [this.#exercises]),
        ...(Object.keys(this.answers(lab)).length === 0 ? [] : [this.#answers]),
      ]
      for (const entries of begun) this.#save(entries, { [lab]: undefined })
      return begun.length > 0
    }
    const isOurs = before === undefined || isStage(before)
    const isHigher = stage.options.indexOf(to) > stage.options.indexOf(this.of(lab))
    if (!isOurs || !isHigher) return false
    this.#save(this.#labs, { [lab]: to })
    return true
  }

  /** Ids of the exercises of a lab that the reader has solved. */
  solved(lab: string): string[] {
    return Object.keys(entriesOf(this.#exercises.all().get(lab)) ?? {})
  }

  /** Keeps that an exercise is solved, or is not; answers whether that changed anything. */
  mark(lab: string, exercise: string, isSolved: boolean): boolean {
    const before = this.#exercises.all().get(lab)
    const known = entriesOf(before ?? {})
    if (known === null || Object.hasOwn(known, exercise) === isSolved) return false
    const { [exercise]: _, ...others } = known
    const solved = isSolved ? { ...others, [exercise]: new Date().toISOString() } : others
    this.#save(this.#exercises, { [lab]: solved })
    // A lab is passed when all of its exercises are: not any more.
    if (!isSolved && this.of(lab) === 'passed') this.#save(this.#labs, { [lab]: 'run' })
    return true
  }

  /** What was said to the questions of a lab's lesson, by their words. */
  answers(lab: string): Record<string, LessonAnswer> {
    const known = Object.entries(entriesOf(this.#answers.all().get(lab)) ?? {})
    return Object.fromEntries(
      known.flatMap(([question, value]) => {
        const { data } = lessonAnswer.safeParse(value)
        return data === undefined ? [] : [[question, data]]
      }),
    )
  }

  /** Keeps what was said to a question; null forgets it. */
  answer(lab: string, question: string, answer: LessonAnswer | null): void {
    const known = entriesOf(this.#answers.all().get(lab) ?? {})
    if (known === null) return
    const { [question]: _, ...others } = known
    const said = answer === null ? others : { ...others, [question]: { ...answer } }
    this.#save(this.#answers, { [lab]: Object.keys(said).length === 0 ? undefined : said })
  }

  /** Nobody waits for it, so a disk that refuses is said. */
  #save(entries: Entries, changes: Changes): void {
    entries.change(changes).catch(({ message, detail }) => {
      if (!this.#isRefused()) this.#say(message, detail)
    })
  }
}

function isStage(value: Json): value is LabProgress {
  return stage.safeParse(value).success
}

function entriesOf(value: Json | undefined): Record<string, Json> | null {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : null
}
