/** Collects the facts about a program in one trial, and has them judged. */

import { formatReplacementNotice } from '../../../app/analysis/inputs/credential-replacer.ts'
import type { RunFacts, TrialFacts } from '../../../app/judge/decide-program-verdict.ts'
import { decideProgramVerdict } from '../../../app/judge/decide-program-verdict.ts'
import { getSimulatedServiceFile } from '../../../app/model/lab/lab-files.ts'
import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import type { ProgramPlan, ProgramTrial } from '../../../app/model/protocol/program-types.ts'
import type { LabFiles, RunDoneReport, RunSpec } from '../../../app/model/protocol/run-types.ts'
import { TraceReader } from '../../../app/model/trace/reader.ts'
import { createRunView } from '../../../app/simulation/judging/checks/run-view.ts'
import { tallyRequests } from '../../../app/simulation/judging/exercise/failed-requests.ts'
import type { ProgramVerdict } from '../../../app/simulation/judging/exercise/program-report.ts'
import type { LabProcessJobHandle } from '../../../app/simulation/supervisor/lab-process-job.ts'
import type { LiveSettings } from '../../live/live-settings.ts'
import type { UserVariables } from '../../live/program/merge-variables.ts'
import {
  type EndedProgramTrial,
  type OutsideProgram,
  type ProgramTrialOptions,
  runProgramTrial,
} from '../../live/program/run-program-trial.ts'
import { UsageError } from '../args/usage-error.ts'
import { readLabLiveSettings } from '../read-lab-live-settings.ts'
import { type CliCommandContext, InvalidLabError } from '../resolve-run-arguments.ts'
import { describeServiceUse } from './describe-service-use.ts'
import { readUserVariables } from './read-user-variables.ts'

export interface JudgedTrial {
  readonly trial: ProgramTrial
  readonly verdict: ProgramVerdict
  /** Absent if the trial cannot run on this computer. */
  readonly ended?: EndedProgramTrial
}

export type TrialListeners = Pick<ProgramTrialOptions, 'onReady' | 'onOutput' | 'onTrace'>

interface DeployedService {
  readonly replicas: number
  /** The name of its database, if it has one. */
  readonly database: string | null
}

interface LabFacts {
  readonly plan: ProgramPlan
  readonly deployment: DeployedService
  readonly referenceCode: RunSpec['code']
}

function collectRunFacts(trace: TraceReader, { result, faults = [] }: RunDoneReport): RunFacts {
  const { checks, idleFaults, uncaught, error, virtualMs, knobs, scenario } = result
  const view = createRunView({ reader: trace, tables: {}, knobs, scenario, endMs: virtualMs })
  const requests = tallyRequests(view, faults.length > 0)
  return { checks, idleFaults, uncaught, error, virtualMs, requests }
}

/** A service that only a program implements needs no file. */
function addMissingFile(lab: LabFiles, service: string): LabFiles {
  const file = `services/${service}.ts`
  const hasCode = [file, `services/${getSimulatedServiceFile(service)}`].some(
    (it) => it in lab.files,
  )
  return hasCode || lab.folder === undefined ? lab : { ...lab, files: { ...lab.files, [file]: '' } }
}

export class ProgramJudge {
  readonly program: OutsideProgram
  readonly plan: ProgramPlan
  readonly deployment: DeployedService
  readonly #context: CliCommandContext
  #base: RunSpec
  #referenceCode: RunSpec['code']
  readonly #settings: LiveSettings
  readonly #userVariables: UserVariables
  readonly #references = new Map<ProgramTrial, TrialFacts['reference']>()
  readonly #handlers = new Set<string>()
  readonly #replacedNames = new Set<string>()
  #needsPort = false

  private constructor(
    context: CliCommandContext,
    base: RunSpec,
    program: OutsideProgram,
    { plan, deployment, referenceCode }: LabFacts,
  ) {
    this.#context = context
    this.#base = base
    this.program = program
    this.plan = plan
    this.deployment = deployment
    this.#referenceCode = referenceCode
    this.#settings = readLabLiveSettings(context.folder, base.lab)
    this.#userVariables = readUserVariables(program)
  }

  /** `base` has the code of the other services. Throws a {@link UsageError} for a wrong service. */
  static async create(
    context: CliCommandContext,
    spec: RunSpec,
    program: OutsideProgram,
  ): Promise<ProgramJudge> {
    const base = { ...spec, lab: addMissingFile(spec.lab, program.service) }
    const { lab, scenario, knobs, variant, exercise: id } = base
    const { service } = program
    if (process.platform === 'win32')
      throw new UsageError('--service needs Linux or macOS. On Windows, run Orrery in WSL.')
    const settings = { scenario, knobs, program: { service, variant, exercise: id } }
    const described = await context.supervisor.describe(lab, settings)
    if (described.lab === null) throw new InvalidLabError(described.error!, lab)
    const services = described.deployment!.services.filter(({ component }) => component === null)
    const names = services.map(({ name }) => name)
    if (!names.includes(service))
      throw new UsageError(`Unknown service "${service}": ${suggestAlternatives(service, names)}`)
    const referenceCode = described.referenceCode ?? base.code
    const database = described.deployment!.databases.find((it) => it.services.includes(service))
    const { replicas } = services[names.indexOf(service)]!
    const deployment = { replicas, database: database?.name ?? null }
    const facts = { plan: described.programPlan!, deployment, referenceCode }
    return new ProgramJudge(context, base, program, facts)
  }

  #createSpec(trial: ProgramTrial): RunSpec {
    const { scenario, seed, faults, withoutScenarioFaults } = trial
    const knobs = { ...this.#settings.programKnobs, ...trial.knobs }
    return { ...this.#base, scenario, seed, knobs, faults, withoutScenarioFaults }
  }

  /** Runs a trial in the simulation with the lab's own code, which shows what the service does. */
  async runReference(trial: ProgramTrial): Promise<void> {
    const { service } = this.program
    const code = this.#referenceCode
    const trace = new TraceReader()
    const job = this.#context.supervisor.run(
      { ...this.#createSpec(trial), ...(code && { code }) },
      (report) => report.type === 'trace' && trace.append(report),
    )
    this.#context.setActiveJob(job)
    const done = await job.done
    if (done.result.error?.code === 'stopped')
      throw new InvalidLabError(done.result.error, this.#base.lab)
    const file = `${service}.ts`
    const isRefused = ['import', 'syntax'].includes(done.result.error?.code ?? '')
    if (isRefused && this.#base.code?.[file] !== '') {
      // The program can be this very code, with a library that the simulation refuses.
      this.#base = { ...this.#base, code: { ...this.#base.code, [file]: '' } }
      this.#referenceCode = this.#base.code
      return this.runReference(trial)
    }
    if (isRefused) throw new InvalidLabError(done.result.error!, this.#base.lab)
    const { isCalled, hasWork, handlers } = describeServiceUse(trace, service)
    this.#needsPort ||= isCalled
    for (const name of handlers) this.#handlers.add(name)
    this.#references.set(trial, { ...collectRunFacts(trace, done), hasWork })
  }

  /** The reference of `original` must have run. `trial` can aim its faults differently. */
  runTrial(
    original: ProgramTrial,
    listeners: TrialListeners = {},
    trial = original,
  ): Pick<LabProcessJobHandle<JudgedTrial>, 'stop' | 'done'> {
    const reference = this.#references.get(original)!
    // The replaced code itself can be the cause of other errors.
    if (reference.virtualMs === 0 && reference.error !== null) {
      const reason = 'The lab cannot run this scenario.'
      const { message: remedy } = reference.error
      const verdict = { result: 'withheld', cause: 'run', reason, remedy } as const
      return { stop() {}, done: Promise.resolve({ trial, verdict }) }
    }
    const { stop, done } = runProgramTrial(this.#context.supervisor, {
      spec: this.#createSpec(trial),
      program: this.program,
      userVariables: this.#userVariables,
      settings: this.#settings,
      needsPort: this.#needsPort,
      handlers: [...this.#handlers],
      ...listeners,
    })
    const judge = (ended: EndedProgramTrial): JudgedTrial => {
      const { trace, done: report, timing, interruption } = ended
      const names = ended.replacedCredentials.filter((name) => !this.#replacedNames.has(name))
      for (const name of names) this.#replacedNames.add(name)
      if (names.length > 0) this.#context.terminal.warnOnce(formatReplacementNotice(names))
      const run = {
        ...collectRunFacts(trace, report),
        faults: report.faults ?? [],
        program: report.result.live?.program,
        timing,
        interruption,
      }
      const verdict = decideProgramVerdict({
        service: this.program.service,
        plan: this.plan,
        trial,
        approvedChecks: this.#settings.programChecks,
        reference,
        run,
      })
      return { trial, verdict, ended }
    }
    return { stop, done: done.then(judge) }
  }
}
