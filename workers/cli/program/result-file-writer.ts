/** Implements `exercise --result`, from which the window reads the progress and the verdict. */

import { existsSync, readFileSync } from 'node:fs'
import {
  type ProgramResultFile,
  programResultFormat,
  progressIntervalMs,
} from '../../../app/content/starters/program-result-file.ts'
import { UsageError } from '../args/usage-error.ts'
import type { ExerciseSubject } from '../output/exercise-report.ts'
import { writeRunAsReplay } from '../output/save-replay.ts'
import { assertWritableFile, privateFileMode, writeFileFromChunks } from '../output/write-file.ts'
import type { CliCommandContext } from '../resolve-run-arguments.ts'
import type { GradedProgram } from './create-program-report.ts'

type Content = Pick<ProgramResultFile, 'progress' | 'report' | 'replay'>

export class ResultFileWriter {
  readonly #file: string
  readonly #subject: ExerciseSubject
  readonly #finishedTrials = new Set<number>()
  readonly #timer: NodeJS.Timeout
  #total = 0
  #writing: Promise<unknown> = Promise.resolve()

  /** Throws a {@link UsageError} instead of replacing a file of another kind. */
  constructor(file: string, subject: ExerciseSubject) {
    assertWritableFile(file, '--result')
    if (existsSync(file) && !readFileSync(file, 'utf8').includes(programResultFormat))
      throw new UsageError(`${file} exists and is not a result. Give --result another file.`)
    this.#file = file
    this.#subject = subject
    this.#writeProgress()
    this.#timer = setInterval(() => this.#writeProgress(), progressIntervalMs)
  }

  /** A trial that is repeated counts once. */
  noteTrial(index: number, total: number): void {
    this.#finishedTrials.add(index)
    this.#total = total
  }

  /** Without a result, the file says that grading was interrupted. */
  async finish(context: CliCommandContext, graded: GradedProgram | null): Promise<void> {
    clearInterval(this.#timer)
    const content = graded && { report: graded.report, replay: await formatReplay(context, graded) }
    await this.#write(content ?? {})
  }

  #writeProgress(): void {
    const progress = { finished: this.#finishedTrials.size, total: this.#total }
    // The last write reports an error that persists.
    this.#write({ progress }).catch(() => {})
  }

  #write(content: Content): Promise<unknown> {
    const { lab, exercise } = this.#subject
    const result: ProgramResultFile = {
      format: programResultFormat,
      lab: lab.id,
      exercise: exercise.id,
      at: new Date().toISOString(),
      ...content,
    }
    const write = () => writeFileFromChunks(this.#file, [JSON.stringify(result)], privateFileMode)
    this.#writing = this.#writing.then(write, write)
    return this.#writing
  }
}

async function formatReplay(
  context: CliCommandContext,
  { run }: GradedProgram,
): Promise<string | undefined> {
  if (run === undefined) return undefined
  const written = await writeRunAsReplay(context, run)
  return typeof written === 'string' ? undefined : written.text
}
