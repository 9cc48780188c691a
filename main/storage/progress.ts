/**
 * Stores the user's progress, which consists of each lab's stage, solved exercises, and answers.
 */
import path from 'node:path'
import {
  type LessonAnswer,
  lessonAnswerSchema,
  lessonAnswersSchema,
} from '../../app/contract/study.ts'
import type { Json } from '../../app/model/protocol/input-schemas.ts'
import {
  type LabProgress,
  labProgressSchema as stage,
} from '../../app/model/protocol/input-schemas.ts'
import type { AtomicWriter } from './atomic-writer.ts'
import { type JsonFileChanges, JsonObjectFile, type NotifyUser } from './json-file.ts'

/** Manages `progress.json`, `exercises.json`, and `answers.json`. */
export class ProgressFiles {
  /** The stage of each lab. */
  readonly #labs: JsonObjectFile
  /**
   * The ISO timestamp at which each exercise was solved, by lab and exercise. The key
   * `<lab>@<hash>` repeats an exercise that passed on the starting code with that hash. Releases up
   * to 0.9.0 wrote the lab's revision in place of the hash.
   */
  readonly #exercises: JsonObjectFile
  /** The user's answers, by lab and question. */
  readonly #answers: JsonObjectFile
  readonly #notify: NotifyUser
  /** Returns whether the user has already been notified that nothing can be saved. */
  readonly #isUnwritable: () => boolean

  constructor(
    folder: string,
    writer: AtomicWriter,
    notify: NotifyUser,
    isUnwritable: () => boolean,
  ) {
    this.#labs = new JsonObjectFile(path.join(folder, 'progress.json'), writer, notify)
    this.#exercises = new JsonObjectFile(path.join(folder, 'exercises.json'), writer, notify)
    this.#answers = new JsonObjectFile(path.join(folder, 'answers.json'), writer, notify)
    this.#notify = notify
    this.#isUnwritable = isUnwritable
  }

  /** Describes the entries that this version does not recognize. */
  describeUnknownEntries(): string[] {
    const preview = (value: Json) => JSON.stringify(value).slice(0, 40)
    return [
      ...[...this.#labs.all()].flatMap(([lab, value]) =>
        isStage(value) ? [] : [`the progress ${preview(value)} of ${lab}`],
      ),
      ...[...this.#exercises.all()].flatMap(([lab, value]) =>
        asObject(value) === null ? [`the exercises ${preview(value)} of ${lab}`] : [],
      ),
      ...[...this.#answers.all()].flatMap(([lab, value]) =>
        lessonAnswersSchema.safeParse(value).success
          ? []
          : [`the answers ${preview(value)} of ${lab}`],
      ),
    ]
  }

  getStage(lab: string): LabProgress {
    const value = this.#labs.all().get(lab)
    if (value === undefined) return 'new'
    // An unrecognized stage still shows that the lab was opened.
    return isStage(value) ? value : 'opened'
  }

  /**
   * Advances a lab's stage, or resets all its progress for `new`. Returns whether anything changed.
   */
  advance(lab: string, newStage: LabProgress): boolean {
    const before = this.#labs.all().get(lab)
    if (newStage === 'new') {
      const filesWithProgress = [
        ...(before === undefined ? [] : [this.#labs]),
        ...(this.solved(lab).length === 0 ? [] : [this.#exercises]),
        ...(Object.keys(this.answers(lab)).length === 0 ? [] : [this.#answers]),
      ]
      for (const key of this.#listVersionKeys(lab))
        this.#save(this.#exercises, { [key]: undefined })
      for (const entries of filesWithProgress) this.#save(entries, { [lab]: undefined })
      return filesWithProgress.length > 0
    }
    const isRecognized = before === undefined || isStage(before)
    const isHigher = stage.options.indexOf(newStage) > stage.options.indexOf(this.getStage(lab))
    if (!isRecognized || !isHigher) return false
    this.#save(this.#labs, { [lab]: newStage })
    return true
  }

  /** Returns the IDs of a lab's solved exercises. */
  solved(lab: string): string[] {
    return Object.keys(this.#readExercises(lab))
  }

  /** Marks an exercise as solved or unsolved. Returns whether anything changed. */
  markExercise(lab: string, exercise: string, isSolved: boolean): boolean {
    const before = this.#exercises.all().get(lab)
    const existing = asObject(before ?? {})
    if (existing === null || Object.hasOwn(existing, exercise) === isSolved) return false
    const { [exercise]: _, ...others } = existing
    const solved = isSolved ? { ...others, [exercise]: new Date().toISOString() } : others
    this.#save(this.#exercises, { [lab]: solved })
    if (!isSolved)
      for (const key of this.#listVersionKeys(lab)) this.markExercise(key, exercise, false)
    // A lab is passed only while all of its exercises are solved.
    if (!isSolved && this.getStage(lab) === 'passed') this.#save(this.#labs, { [lab]: 'run' })
    return true
  }

  /** Returns the versions of an exercise that the user has solved, in the order of solving. */
  listPasses(lab: string, exercise: string): { hashes: string[]; revisions: number[] } {
    const versions = this.#listVersionKeys(lab)
      .filter((key) => this.solved(key).includes(exercise))
      .map((key) => ({ key, at: String(this.#readExercises(key)[exercise]) }))
      .sort((a, b) => a.at.localeCompare(b.at))
      .map(({ key }) => key.slice(lab.length + 1))
    const isRevision = (version: string): boolean => /^\d{1,4}$/.test(version)
    return {
      hashes: versions.filter((version) => !isRevision(version)),
      revisions: versions.filter(isRevision).map(Number),
    }
  }

  /**
   * Records the hash of the starting code on which an exercise passed. Returns true if it is new.
   */
  recordPass(lab: string, exercise: string, hash: string): boolean {
    return this.markExercise(`${lab}@${hash}`, exercise, true)
  }

  #listVersionKeys(lab: string): string[] {
    return [...this.#exercises.all().keys()].filter((key) => key.startsWith(`${lab}@`))
  }

  #readExercises(key: string): Record<string, Json> {
    return asObject(this.#exercises.all().get(key)) ?? {}
  }

  listAnsweredLabs(): string[] {
    return [...this.#answers.all().keys()]
  }

  /** Returns the user's answers to a lesson's questions, by question text. */
  answers(lab: string): Record<string, LessonAnswer> {
    const existing = Object.entries(asObject(this.#answers.all().get(lab)) ?? {})
    return Object.fromEntries(
      existing.flatMap(([question, value]) => {
        const { data } = lessonAnswerSchema.safeParse(value)
        return data === undefined ? [] : [[question, data]]
      }),
    )
  }

  /** Saves an answer. Null removes it. */
  saveAnswer(lab: string, question: string, answer: LessonAnswer | null): void {
    const existing = asObject(this.#answers.all().get(lab) ?? {})
    if (existing === null) return
    const { [question]: _, ...others } = existing
    const answers = answer === null ? others : { ...others, [question]: { ...answer } }
    this.#save(this.#answers, { [lab]: Object.keys(answers).length === 0 ? undefined : answers })
  }

  /** Callers do not await the write, so a failure is reported as a notice. */
  #save(entries: JsonObjectFile, changes: JsonFileChanges): void {
    entries.change(changes).catch(({ message, detail }) => {
      if (!this.#isUnwritable()) this.#notify(message, detail)
    })
  }
}

function isStage(value: Json): value is LabProgress {
  return stage.safeParse(value).success
}

function asObject(value: Json | undefined): Record<string, Json> | null {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : null
}
