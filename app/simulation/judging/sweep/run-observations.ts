/** Collects what the runs of a sweep show besides the results of their checks. */
import type { RaceCandidate } from '../../../model/protocol/race-types.ts'
import type { SweepResult, SweepWarning } from '../../../model/protocol/sweep-types.ts'
import type { SweepSchedule } from './fault-schedule.ts'
import { rankRaceCandidates } from './race-candidates.ts'

type Observations = Pick<SweepResult, 'warnings' | 'raceCandidates'>
type Warning = Pick<SweepWarning, 'message' | 'file' | 'line'>

/** Messages can contain data, so the number of different ones needs a limit. */
const maxWarnings = 100

/** Warnings that differ only in their numbers and plural forms are the same. */
const getWarningKey = ({ file, line, message }: Warning): string =>
  `${file}:${line} ${message.replace(/\d[\d.,]*|s\b/g, '')}`

export class SweepRunObservations {
  readonly #warnings = new Map<string, SweepWarning>()
  #candidates: RaceCandidate[] = []

  /** Combines the observations of several processes or shards, in any order. */
  static merge(parts: readonly Observations[]): Observations {
    const merged = new SweepRunObservations()
    for (const { warnings = [], raceCandidates = [] } of parts) {
      for (const warning of warnings) merged.#addWarning(warning)
      for (const candidate of raceCandidates) merged.addCandidate(candidate)
    }
    return merged.summarize()
  }

  addWarnings({ index, seed, faults }: SweepSchedule, warnings: readonly Warning[]): void {
    if (warnings.length === 0) return
    const distinct = new Map(warnings.map((warning) => [getWarningKey(warning), warning]))
    for (const { message, file, line } of distinct.values()) {
      const location = file === undefined || line === undefined ? {} : { file, line }
      this.#addWarning({ message, ...location, runs: 1, schedule: index, seed, faults })
    }
  }

  #addWarning(warning: SweepWarning): void {
    const key = getWarningKey(warning)
    const known = this.#warnings.get(key)
    if (known === undefined && this.#warnings.size >= maxWarnings) return
    const first = known !== undefined && known.schedule <= warning.schedule ? known : warning
    this.#warnings.set(key, { ...first, runs: warning.runs + (known?.runs ?? 0) })
  }

  addCandidate(candidate: RaceCandidate | null): void {
    if (candidate !== null) this.#candidates = rankRaceCandidates([...this.#candidates, candidate])
  }

  summarize(): Observations {
    const warnings = [...this.#warnings]
      .sort(([keyA, a], [keyB, b]) => a.schedule - b.schedule || (keyA < keyB ? -1 : 1))
      .map(([, warning]) => warning)
    return {
      ...(warnings.length === 0 ? {} : { warnings }),
      ...(this.#candidates.length === 0 ? {} : { raceCandidates: this.#candidates }),
    }
  }
}
