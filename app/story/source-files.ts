/** Relates events to source files, and to the files that the learner works on. */
import { getServiceFileStem, initialServiceVersion } from '../trace/fault-target-names.ts'
import type { SourceLocation } from '../trace/source-lines.ts'
import type { Step } from './collect-steps.ts'
import type { StoryRun } from './story-input.ts'

const listImports = (source = ''): string[] =>
  [...source.matchAll(/from ['"][./]+\/(?:lib\/)?([^'"]+?)(?:\.[jt]s)?['"]/g)].map(
    ([, name]) => `${name}.ts`,
  )

export class SourceFiles {
  readonly #run: StoryRun
  readonly #launches: readonly Step[]
  readonly #ownSteps: ReadonlySet<Step>
  readonly #ownLanes: ReadonlySet<number>

  constructor(run: StoryRun, steps: readonly Step[]) {
    const { trace, ownFiles = [], readFile } = run
    this.#run = run
    this.#launches = steps.filter(({ kind, name }) => kind === 'platform' && name === 'launch')
    const files = steps.map(({ event }) => this.#getFile(event))
    const used = new Set([...files, ...trace.lanes.map(({ service }) => `${service}.ts`)])
    // A module that only computes has no events, so the files that import it stand for it.
    const silent = ownFiles.filter((file) => !used.has(file)).map((f) => f.replace(/^lib\//, ''))
    const importers = [...used].filter((file) =>
      listImports(readFile?.(file)).some((name) => silent.includes(name)),
    )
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

  /** The trace has no line for a handler or an assignment, so this searches the service's file. */
  search({ kind, name, to, event }: Step): SourceLocation | null {
    const file = this.#getServiceFile(to, event)
    const lines = this.#run.readFile?.(file)?.split('\n') ?? []
    const find = (matches: (text: string) => boolean) => lines.findIndex(matches) + 1
    const quoted = [name, name.replace(/^[A-Z]+ /, '')].flatMap((text) => [
      `'${text}'`,
      `"${text}"`,
    ])
    const isHandler = (text: string) =>
      !/\b(call|publish|declare\w*)\(/.test(text) && quoted.some((part) => text.includes(part))
    const assigns = (text: string) => text.trimStart().startsWith(`state.${name.split('.')[0]}`)
    const isHandled = kind === 'call' || kind === 'delivery'
    const line = isHandled
      ? find(isHandler) || find((text) => kind === 'call' && /^(serve|handle)\([^'"]/.test(text))
      : kind === 'state' && lines.filter(assigns).length === 1 && find(assigns)
    return line ? { file, line } : null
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
