import type { TraceExportFormat } from '../../../app/analysis/formats/trace-export.ts'
import type { RunHost, ServerUrls } from '../../../app/model/protocol/run-types.ts'
import type { FaultListEntry } from '../../../app/model/sdk/orrery.d.ts'
import type { BoardArgs } from './board.ts'
import type { ChallengeArgs } from './challenge.ts'
import type { ExerciseArgs } from './exercise.ts'
import type { GradeArgs } from './grade.ts'
import type { PatchArgs, RebaseArgs } from './patch.ts'
import type { ServiceArg } from './service.ts'
import type { MergeArgs } from './shard.ts'
import type { StarterArgs } from './starter.ts'
import type { StepTarget } from './step.ts'
import type { SweepArgs } from './sweep.ts'
import type { TemplateName } from './template.ts'
import type { VerifyArgs } from './verify.ts'

/** The arguments that select a run. The lab supplies defaults for omitted values. */
export interface RunArgs {
  /** A lab ID or the path of a folder. */
  readonly lab: string
  readonly variant: string
  readonly scenario: string | null
  readonly seed: number | null
  /** Unparsed values, because the lab defines their types and ranges. */
  readonly knobs: ReadonlyMap<string, string>
  /** The values of `--fault`, `--send`, and `--no-traffic`. */
  readonly faults: readonly FaultListEntry[]
  /** Omits the scenario's own faults. */
  readonly withoutScenarioFaults: boolean
  /** The folder that contains edited service files. */
  readonly code: string | null
  readonly host: RunHost
  readonly serverUrls?: ServerUrls
  readonly timeScale?: number
}

/** A parsed command. */
export type CliRequest =
  | { readonly command: 'help'; readonly topic?: string }
  | { readonly command: 'version' }
  | { readonly command: 'list' | 'postgres'; readonly json: boolean }
  | {
      readonly command: 'new' | 'types'
      readonly folder: string
      readonly json: boolean
      readonly template?: TemplateName
    }
  | { readonly command: 'note'; readonly pair: string; readonly json: boolean }
  | { readonly command: 'note'; readonly subjects: readonly string[]; readonly json: boolean }
  | {
      readonly command: 'note'
      readonly lab: string
      readonly json: boolean
      /** Writes each run's current number into the lesson. */
      readonly write: boolean
      /** The number of other seeds on which event links are checked. */
      readonly seeds: number
    }
  | {
      readonly command: 'run'
      readonly run: RunArgs
      readonly output: 'text' | 'json' | 'watch'
      readonly service?: ServiceArg
      /** The folder to which metrics and tables are written as CSV. */
      readonly csv?: string
      /** The file to which the run is saved as a replay. */
      readonly save?: string
      /** The file to which a failure is written as Markdown. */
      readonly report?: string
      /** An exercise whose check is also evaluated. */
      readonly exercise?: string
      /** Also evaluates the lab's comparisons, each with its own runs. */
      readonly comparisons?: true
      /** Makes the exit code depend on the checks. */
      readonly failOnViolation?: true
    }
  | ({ readonly command: 'verify'; readonly lab: string; readonly json: boolean } & VerifyArgs)
  | ({ readonly command: 'merge' } & MergeArgs)
  | ({ readonly command: 'exercise' } & ExerciseArgs)
  | ({ readonly command: 'challenge' } & ChallengeArgs)
  | ({ readonly command: 'starter' } & StarterArgs)
  | ({ readonly command: 'board' } & BoardArgs)
  | ({ readonly command: 'grade' } & GradeArgs)
  | ({ readonly command: 'patch' } & (PatchArgs | RebaseArgs))
  | {
      readonly command: 'replay'
      /** The path of a replay file. */
      readonly file: string
      /** The folder whose current code replaces that of the file. */
      readonly lab?: string
      readonly approveCode?: true
      readonly json: boolean
    }
  | {
      readonly command: 'sweep'
      readonly run: RunArgs
      readonly sweep: SweepArgs
      readonly service?: ServiceArg
      /** The file to which a failure is written as Markdown. */
      readonly report?: string
      /** Makes the exit code depend on the checks. */
      readonly failOnViolation?: true
      readonly json: boolean
    }
  | {
      readonly command: 'step'
      readonly run: RunArgs
      readonly target: StepTarget
      readonly exercise: string | undefined
      readonly json: boolean
      readonly failOnViolation?: true
    }
  | {
      readonly command: 'serve'
      readonly run: RunArgs
      readonly port: number | undefined
      readonly save: string | undefined
      readonly json: boolean
    }
  | {
      readonly command: 'export'
      readonly run: RunArgs
      readonly folder: string
      readonly json: boolean
    }
  | {
      readonly command: 'trace'
      readonly run: RunArgs
      readonly format: TraceExportFormat
      /** Makes the exit code depend on the checks. */
      readonly failOnViolation?: true
      readonly file: string
    }
  | {
      readonly command: 'compare'
      /** Two replay files, whose runs are repeated. */
      readonly files: readonly [a: string, b: string]
      /** The folder whose current code replaces that of the files. */
      readonly lab?: string
      readonly approveCode?: true
      readonly json: boolean
    }
  | {
      readonly command: 'compare'
      readonly run: RunArgs
      /** The settings in which the second run differs. A null value is taken from {@link run}. */
      readonly with: {
        readonly variant: string | null
        readonly code: string | null
        /** These override the knobs of {@link run}. */
        readonly knobs: ReadonlyMap<string, string>
      }
      readonly json: boolean
    }
  | {
      readonly command: 'race'
      readonly file: string
      readonly maxOrders: number | undefined
      readonly json: boolean
      readonly failOnViolation?: boolean
    }
  | {
      readonly command: 'sql'
      readonly run: RunArgs
      readonly sql: string
      /** Null selects the tables that describe the run. */
      readonly service: string | null
      /** A trace row (`1204`), a virtual time (`300ms`), or null for the end of the run. */
      readonly at: string | null
      readonly output: 'text' | 'json' | 'csv'
    }
