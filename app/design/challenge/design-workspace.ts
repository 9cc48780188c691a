/** Relates a challenge to the lab and the workspace that represent it in the app. */
import { hashText } from '../../analysis/formats/text-hash.ts'
import type { RunProblem } from '../../model/protocol/run-types.ts'
import type { DesignFiles } from './challenge-library.ts'
import type { ChallengeSpec, ResolvedSystem, SystemDeclaration } from './challenge-types.ts'
import { DesignError } from './design-error.ts'
import { parseSystem, systemFile } from './parse-system.ts'
import { resolveSystem } from './resolve-system.ts'

/** Identifies the version of a design that a result belongs to. */
export function hashDesign(files: DesignFiles): string {
  return hashText(JSON.stringify(Object.entries(files).sort(([a], [b]) => (a < b ? -1 : 1))))
}

/** What can be derived from the text of `system.ts`. */
export interface SystemAnalysis {
  /** Null if the text is invalid. */
  readonly declared: SystemDeclaration | null
  /** Null if the text is invalid or declares too many machines. */
  readonly resolved: ResolvedSystem | null
  readonly problem: RunProblem | null
}

export function analyzeSystem(source: string, spec: ChallengeSpec): SystemAnalysis {
  let declared: SystemDeclaration | null = null
  try {
    declared = parseSystem(source, spec)
    return { declared, resolved: resolveSystem(declared, spec), problem: null }
  } catch (error) {
    if (!(error instanceof DesignError)) throw error
    return { declared, resolved: null, problem: error.problem }
  }
}

/**
 * Returns all files of a design. A service has its starting text until it is edited, but a starting
 * service that the user has renamed or removed is no part of the design.
 */
export function overlayDesign(
  start: DesignFiles,
  edits: DesignFiles,
  spec: ChallengeSpec,
): DesignFiles {
  const unedited = Object.entries(start).filter(([file]) => !Object.hasOwn(edits, file))
  const source = edits[systemFile]
  if (source === undefined || unedited.length === 0) return { ...start, ...edits }
  const { services = {} } = analyzeSystem(source, spec).declared ?? {}
  const used = unedited.filter(([file]) => Object.hasOwn(services, file.replace(/\.ts$/, '')))
  return { ...Object.fromEntries(used), ...edits }
}

/** Returns the trial that a stage's estimate refers to, which is the one with the highest load. */
export function findEstimatedTrial({ stages, trials }: ChallengeSpec, stage: number): string {
  // A trial on a PostgreSQL server comes last, because it cannot run on every computer.
  const getLoad = (id: string) => (trials[id]!.overlappingTransactions ? -1 : trials[id]!.rate)
  return [...stages[stage - 1]!.trials].sort((a, b) => getLoad(b) - getLoad(a))[0]!
}

/** Returns the design's file for the file of a shard, such as `sales.ts` for `sales-0.ts`. */
export const toDesignFile = (file: string): string => file.replace(/^([^/]+)-\d+\.ts$/, '$1.ts')

export const createServiceTemplate = (name: string): string => `import { handle } from 'orrery'

// Other services call this handler with \`await call('${name}', 'ping', {})\`.
// If the service has shards, their names are ${name}-0, ${name}-1, and so on.
handle('ping', async () => ({}))
`
