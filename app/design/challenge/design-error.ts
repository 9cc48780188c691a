import type { RunProblem } from '../../model/protocol/run-types.ts'

/** A mistake in a design that is found before it runs. */
export class DesignError extends Error {
  override readonly name = 'DesignError'
  readonly problem: RunProblem
  /** The message without the file and the line. */
  readonly reason: string

  constructor(file: string, line: number | undefined, reason: string) {
    super(line === undefined ? `${file}: ${reason}` : `${file}, line ${line}: ${reason}`)
    this.reason = reason
    this.problem = { code: 'lab', message: this.message, file, ...(line && { line }) }
  }
}
