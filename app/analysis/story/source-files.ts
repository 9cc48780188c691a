/** Relates events to source files, and to the files that the learner works on. */
import { getServiceFileStem, initialServiceVersion } from '../../model/trace/fault-target-names.ts'
import type { SourceLocation } from '../../model/trace/source-lines.ts'
import type { Step } from './collect-steps.ts'
import { findHandler, listImports, listProgramFiles } from './find-handler.ts'
import type { StoryRun } from './story-input.ts'

export class SourceFiles {
  readonly #run: StoryRun
  readonly #launches: readonly Step[]
  readonly #ownSteps: ReadonlySet<Step>
  readonly #ownLanes: ReadonlySet<number>

  constructor(run: StoryRun, steps: readonly Step[]) {
    const { trace, readFile } = run
    const programs = trace.lanes.filter(({ isProgram }) => isProgram)
    // An outside program is all that the learner has written.
    const ownFiles =
      programs.length > 0 ? programs.map(({ service }) => `${service}.ts`) : (run.ownFiles ?? [])
    this.#run = run
    this.#launches = steps.filter(({ kind, name }) => kind === 'platform' && name === 'launch')
    const files = steps.map(({ event }) => this.#getFile(event))
    const used = new Set([...files, ...trace.lanes.map(({ service }) => `${service}.ts`)])
    // A module that only computes has no events, so the files that import it stand for it.
    const silent = ownFiles.filter((file) => !used.has(file))
    const findImporters = (list: typeof listImports) =>
      [...used].filter((file) => list(file, readFile).some((name) => silent.includes(name)))
    const direct = findImporters(listImports)
    const importers = direct.length > 0 ? direct : findImporters(listProgramFiles)
    const own = new Set([...ownFiles, ...importers])
    this.#ownSteps = new Set(steps.filter((_, at) => own.has(files[at]!)))
    this.#ownLanes = new Set([
      ...[...this.#ownSteps].map(({ event }) => trace.instance(event)),
      ...trace.lanes.flatMap(({ service }, lane) => (own.has(`${service}.ts`) ? lane : [])),
    ])
  }

  /** Returns 1 for a step in the learner's files, 0.5 for one on their machines, or else 0. */
  rateOwnership(step: Step): number {
    if (this.#ownSteps.has(step)) return 1
    return this.#ownLanes.has(step.from) || this.#ownLanes.has(step.to) ? 0.5 : 0
  }

  isOwnLane(lane: number): boolean {
    return this.#ownLanes.has(lane)
  }

  locate(event: number): SourceLocation | null {
    const { trace, client } = this.#run
    const line = trace.line(event)
    const isHidden = trace.lane(trace.instance(event)).service === client
    return line > 0 && !isHidden ? { file: this.#getFile(event), line } : null
  }

  /** The trace has no line for a handler or an assignment, so this searches the code. */
  search({ kind, name, to, event }: Step): SourceLocation | null {
    if (this.#run.trace.lane(to).isProgram) return null
    const file = this.#getServiceFile(to, event)
    const { readFile } = this.#run
    if (kind === 'call' || kind === 'delivery') return findHandler(file, kind, name, readFile)
    if (kind !== 'state') return null
    const assignments = listProgramFiles(file, readFile).flatMap((path) =>
      (readFile?.(path) ?? '')
        .split('\n')
        .flatMap((text, at) =>
          text.trimStart().startsWith(`state.${name.split('.')[0]}`)
            ? { file: path, line: at + 1 }
            : [],
        ),
    )
    return assignments.length === 1 ? assignments[0]! : null
  }

  #getFile(event: number): string {
    const { trace } = this.#run
    return trace.module(event) ?? this.#getServiceFile(trace.instance(event), event)
  }

  #getServiceFile(lane: number, event: number): string {
    const { trace, client } = this.#run
    const launch = this.#launches.findLast((step) => step.to === lane && step.event < event)
    const options = (launch && trace.payload(launch.event)) as { version?: string } | undefined
    const { service } = trace.lane(lane)
    // The shards of a design share one file.
    const name = client === undefined ? service : service.replace(/-\d+$/, '')
    return `${getServiceFileStem(name, options?.version ?? initialServiceVersion)}.ts`
  }
}
