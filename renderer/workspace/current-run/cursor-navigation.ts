import { findNextFailureRow, locateFailedChecks, locateFaults } from './locate-failed-checks.ts'
import type { RunState } from './run-state.ts'

/**
 * Navigates a run by event, visible step, time, or failed check. The subclass owns the cursor and
 * its limits.
 */
export abstract class RunCursorNavigator {
  abstract get state(): RunState
  /** Moves the cursor to a row in every pane. */
  abstract seek(row: number): void
  abstract play(): void
  abstract pause(): void
  togglePlay = () => (this.state.playing ? this.pause() : this.play())

  /** Moves to the last row at or before a virtual time. */
  seekTime(timeUs: number): void {
    this.seek(Math.min(this.state.rows, this.state.reader.rowAt(timeUs)))
  }

  /** Moves by a number of events. A negative number moves backward. */
  step(delta: number): void {
    this.pause()
    this.seek(Math.min(this.state.rows, this.state.cursorRow + delta))
  }

  /** Moves to the next or previous visible step. */
  stepChange(direction: 1 | -1): void {
    this.pause()
    const { indexes, cursorRow, rows } = this.state
    const row = indexes.steps.neighbour(cursorRow, direction)
    if (row !== 0) this.seek(Math.min(row, rows))
    else if (direction === -1) this.seek(0)
  }

  first = () => this.step(1 - this.state.cursorRow)
  last = () => this.step(this.state.rows - this.state.cursorRow)

  /**
   * Moves to the next failed check. If every check passed, moves to the next fault or to the first
   * failed request.
   */
  nextFailed(): void {
    const { result, rows, cursorRow, indexes } = this.state
    if (result === null) return
    this.pause()
    const checks = locateFailedChecks(result.checks, rows)
    this.seek(findNextFailureRow(checks.length > 0 ? checks : locateFaults(indexes), cursorRow))
  }
}
