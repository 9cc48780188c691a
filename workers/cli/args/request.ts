/** What the command line is asked, once its words are read. */
import type { TraceFormat } from '../../../app/formats/trace-files.ts'
import type { Fault } from '../../../app/sdk/orrery.d.ts'
import type { ExerciseWords } from './exercise.ts'
import type { SweepWords } from './sweep.ts'

/** Which run is meant; absent words are the lab's to fill. */
export interface RunWords {
  readonly lab: string
  readonly variant: string
  readonly scenario: string | null
  readonly seed: number | null
  /** As written; their types and ranges are the lab's. */
  readonly knobs: ReadonlyMap<string, string>
  readonly faults: readonly Fault[]
  /** Leave out those of the scenario. */
  readonly withoutScenarioFaults: boolean
  /** Folder with edited service files. */
  readonly code: string | null
  /** Who executes it: virtual time, or the cores of this machine. */
  readonly host: 'simulation' | 'threads'
}

/** A command, read. */
export type Request =
  | { readonly command: 'help' }
  | { readonly command: 'list'; readonly json: boolean }
  | {
      readonly command: 'note'
      readonly lab: string
      readonly json: boolean
      /** Put each run's number into the note. */
      readonly write: boolean
      /** On how many other seeds its instants are looked for. */
      readonly seeds: number
    }
  | {
      readonly command: 'run'
      readonly run: RunWords
      readonly output: 'text' | 'json' | 'watch'
      /** Folder for metrics and tables as CSV, if they are wanted. */
      readonly csv?: string
      /** Where the run is kept as a replay file, if it is. */
      readonly save?: string
      /** An exercise whose check is asked as well. */
      readonly exercise?: string
      /** Judge the lab's comparisons as well, each with its own runs. */
      readonly comparisons?: true
    }
  | ({ readonly command: 'exercise' } & ExerciseWords)
  | {
      readonly command: 'replay'
      /** A replay file. */
      readonly file: string
      readonly json: boolean
    }
  | {
      readonly command: 'sweep'
      readonly run: RunWords
      readonly sweep: SweepWords
      readonly json: boolean
    }
  | {
      readonly command: 'trace'
      readonly run: RunWords
      readonly format: TraceFormat
      readonly file: string
    }
  | {
      readonly command: 'compare'
      /** Two replay files, whose runs are made again. */
      readonly files: readonly [a: string, b: string]
      readonly json: boolean
    }
  | {
      readonly command: 'compare'
      readonly run: RunWords
      /** What of the other run is another; all else is common. Null: as {@link run} has it. */
      readonly with: {
        readonly variant: string | null
        readonly code: string | null
        /** Laid over those of {@link run}. */
        readonly knobs: ReadonlyMap<string, string>
      }
      readonly json: boolean
    }
  | {
      readonly command: 'sql'
      readonly run: RunWords
      readonly sql: string
      /** Null: the run's own tables. */
      readonly service: string | null
      /** A row of the trace (`1204`) or a virtual time (`300ms`); null: the end. */
      readonly at: string | null
      readonly output: 'text' | 'json' | 'csv'
    }
