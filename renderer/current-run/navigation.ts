/** How a reader goes through a run: by events, by what is seen, by time, to what failed. */
import { failuresOf, nextFailure } from './failures.ts'
import type { RunState } from './run-state.ts'

/** Ways to another row; where the cursor stands and what stops it is whoever has the run. */
export abstract class Winding {
  abstract get state(): RunState
  /** Shows a row in every pane. */
  abstract seek(row: number): void
  abstract play(): void
  abstract pause(): void
  togglePlay = () => (this.state.playing ? this.pause() : this.play())

  /** Shows the last row at or before a virtual time. */
  seekTime(timeUs: number): void {
    this.seek(Math.min(this.state.rows, this.state.reader.rowAt(timeUs)))
  }

  /** So many events forwards, or backwards. */
  step(by: number): void {
    this.pause()
    this.seek(Math.min(this.state.rows, this.state.cursorRow + by))
  }

  /** To the next (or the last) visible change. */
  stepChange(direction: 1 | -1): void {
    this.pause()
    const { readings, cursorRow, rows } = this.state
    const row = readings.steps.neighbour(cursorRow, direction)
    if (row !== 0) this.seek(Math.min(row, rows))
    else if (direction === -1) this.seek(0)
  }

  first = () => this.step(1 - this.state.cursorRow)
  last = () => this.step(this.state.rows - this.state.cursorRow)

  /** To the next place where a check failed. */
  nextFailed(): void {
    const { result, rows, cursorRow } = this.state
    if (result === null) return
    this.pause()
    this.seek(nextFailure(failuresOf(result.checks, rows), cursorRow))
  }
}
