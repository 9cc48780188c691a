/**
 * Runs one scenario with an outside program in the place of a service, and records what happens.
 * The command comes only from the caller. The lab process asks for starts, but never learns it.
 */

import type { LiveCommand, LiveReport, LiveSystem } from '../../../app/model/protocol/live-types.ts'
import {
  type ProcessCommand,
  type ProgramInterruption,
  type ProgramOutputLine,
  type ProgramTiming,
  programLimits,
} from '../../../app/model/protocol/program-types.ts'
import type { RunDoneReport, RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { LiveRecording } from '../../../app/model/sdk/orrery.d.ts'
import { TraceReader } from '../../../app/model/trace/reader.ts'
import { removeTerminalCodes } from '../../../app/model/trace/remove-terminal-codes.ts'
import type { LabProcessJobHandle } from '../../../app/simulation/supervisor/lab-process-job.ts'
import type { Supervisor } from '../../../app/simulation/supervisor/supervisor.ts'
import { type GatePorts, InputGate } from '../input-gate.ts'
import { appendLiveReport } from '../live-recording.ts'
import type { LiveSettings } from '../live-settings.ts'
import { type FinishedRun, RunRedactor } from '../redaction/run-redactor.ts'
import { createLivePassword } from '../start-live-run.ts'
import { AddressTraps } from './addresses/address-traps.ts'
import { listProgramVariables } from './list-program-variables.ts'
import type { UserVariables } from './merge-variables.ts'
import { createTemporaryFolder } from './process-tree.ts'
import type { ProgramEnvironment } from './program-environment.ts'
import { ProgramInstance } from './program-instance.ts'

export interface OutsideProgram {
  readonly service: string
  /** A command line for the shell. */
  readonly command: string
  /** The working directory. */
  readonly folder: string
  /** The variables that the user has set on purpose, with `--env`. */
  readonly env?: Readonly<Record<string, string>>
}

export interface ProgramTrialOptions {
  readonly spec: RunSpec
  readonly program: OutsideProgram
  readonly userVariables: UserVariables
  readonly settings: Pick<LiveSettings, 'fixedDate' | 'programChecks' | 'programConnectsFirst'>
  /** Whether any client calls the service. */
  readonly needsPort: boolean
  /** The names of the SDK calls that the service receives. */
  readonly handlers: readonly string[]
  /** Called each time a process becomes ready. */
  onReady?(): void
  onOutput?(line: ProgramOutputLine): void
  onTrace?(trace: TraceReader): void
}

/** Placeholders replace the credentials in all of its parts. */
export interface EndedProgramTrial extends FinishedRun {
  /** An ordinary run that repeats this one without the program. */
  readonly spec: RunSpec
  /** The names under which a credential was replaced. */
  readonly replacedCredentials: readonly string[]
  /** The last lines that the program printed. They are not part of the recording. */
  readonly output: readonly ProgramOutputLine[]
  readonly timing: ProgramTiming | undefined
  readonly interruption: ProgramInterruption | undefined
}

type StartCommand = Extract<ProcessCommand, { kind: 'start' }>

const maxOutputLines = 500
/** A restart can fail because of a lock that the previous process held. */
const maxFailedRestarts = 3
/** A program that has reached a trap and is not ready after this time probably waits for it. */
const trappedStartMs = 15_000
const addressInUsePattern =
  /EADDRINUSE|address (is )?(already )?in use|port \d+ (is|was) (already )?in use/i

class ProgramTrial {
  readonly job: LabProcessJobHandle<RunDoneReport>
  readonly #options: ProgramTrialOptions
  readonly #recording: LiveRecording
  readonly #trace = new TraceReader()
  readonly #temporaryFolder = createTemporaryFolder()
  readonly #instances = new Map<number, ProgramInstance>()
  readonly #killings: Promise<void>[] = []
  readonly #output: ProgramOutputLine[] = []
  readonly #ports: GatePorts = {
    send: (input, client) => this.#send(input, client),
    stop: () => this.#interrupt({ kind: 'full' }),
    totalCharacters: programLimits.totalCharacters,
    notify: (message) => this.#interrupt({ kind: 'refused', message }),
  }
  readonly #redactor: RunRedactor
  readonly #gate: InputGate
  readonly #traps = new AddressTraps(() => this.#noteTrap())
  #trapTimer: NodeJS.Timeout | undefined
  /** That of the latest process that did not become ready. */
  #failedEnvironment: ProgramEnvironment | undefined
  #system: LiveSystem | undefined
  #timing: ProgramTiming | undefined
  #interruption: ProgramInterruption | undefined
  #hasBeenReady = false
  /** The further instances wait until the first is ready, because its startup may create tables. */
  readonly #waitingStarts: StartCommand[] = []
  #failedRestarts = 0
  #reportedLagMs = 0

  constructor(supervisor: Supervisor, options: ProgramTrialOptions) {
    const { spec, program, handlers, settings } = options
    this.#options = options
    const variables = listProgramVariables(program.command, options.userVariables)
    this.#redactor = new RunRedactor(spec, variables)
    this.#gate = new InputGate(createLivePassword(), this.#ports, this.#redactor)
    const redactTrace = this.#redactor.followTrace()
    const scope = { checks: settings.programChecks, views: [], routes: [] }
    this.#recording = { kind: 'live', epochMs: 0, endMs: 0, ...scope, inputs: [], answers: [] }
    const live = {
      ...scope,
      program: { service: program.service, handlers: [...handlers] },
      hasFixedDate: settings.fixedDate,
      connectsFirst: settings.programConnectsFirst,
    }
    // The watchdog also charges idle time, and the run has deadlines of its own.
    const limits = { ...spec.limits, cpuMs: Number.MAX_SAFE_INTEGER }
    this.job = supervisor.run({ ...spec, limits, live, history: true }, (report) => {
      if (report.type === 'live') this.#receive(report)
      if (report.type !== 'trace') return
      this.#trace.append(report)
      options.onTrace?.(redactTrace(this.#trace))
    })
  }

  #send(action: LiveCommand['action'], client?: number): void {
    this.job.send?.({ type: 'live', run: this.job.id, action, client })
  }

  #interrupt(interruption: ProgramInterruption): void {
    // The last report has a timing, and nothing after it affects the run.
    if (this.#timing !== undefined) return
    this.#interruption ??= interruption
    this.#send({ kind: 'stop' })
  }

  /** The run continues, so that one message can name every variable that the program uses. */
  #noteTrap(): void {
    this.#trapTimer ??= setTimeout(() => {
      if (!this.#hasBeenReady) this.#send({ kind: 'stop' })
    }, trappedStartMs)
  }

  #receive(report: LiveReport): void {
    const { ready, timing, commands, sentAtMs } = report
    appendLiveReport(this.#recording, report)
    if (ready !== undefined) {
      this.#system = ready.system
      this.#redactor.protoFiles = ready.system.protoFiles
      this.#recording.program = ready.program
    }
    const lagMs = Date.now() - sentAtMs
    if (lagMs > Math.min(this.#reportedLagMs, programLimits.lagMs))
      this.#send({ kind: 'lag', lagMs })
    this.#reportedLagMs = Math.max(this.#reportedLagMs, lagMs)
    // A process that has crashed must not receive the last responses.
    for (const { kind, process } of commands) if (kind === 'kill') this.#kill(process, 'was killed')
    for (const { gate } of this.#instances.values()) gate.deliver(report)
    this.#timing = timing
    const killed = commands.filter(({ kind }) => kind === 'kill').map(({ process }) => process)
    for (const command of commands)
      if (timing === undefined && !killed.includes(command.process)) this.#execute(command)
  }

  #execute(command: ProcessCommand): void {
    if (command.kind === 'start') this.#start(command)
    else this.#instances.get(command.process)?.execute(command)
  }

  #start(start: StartCommand): void {
    if (!this.#hasBeenReady && this.#instances.size > 0) {
      this.#waitingStarts.push(start)
      return
    }
    if (this.#instances.size >= programLimits.processes) {
      const message = `The run needs more than ${programLimits.processes} processes of the program at once.`
      this.#interrupt({ kind: 'refused', message })
    }
    if (this.#interruption !== undefined) return
    const { program, userVariables, needsPort, onReady } = this.#options
    const instance: ProgramInstance = new ProgramInstance(start, {
      command: program.command,
      folder: program.folder,
      temporaryFolder: this.#temporaryFolder.path,
      userVariables,
      traps: this.#traps,
      system: this.#system!,
      needsPort,
      gate: this.#gate,
      ports: this.#ports,
      onLine: (text) => this.#print({ instance: start.instance, kind: 'line', text }),
      onReady: () => {
        this.#hasBeenReady = true
        this.#failedRestarts = 0
        this.#startWaiting()
        onReady?.()
      },
      onExit: (reason) => this.#handleExit(start.process, instance, reason),
      onStartTimeout: (port) => this.#interrupt({ kind: 'notReady', port, needsPort }),
    })
    this.#instances.set(start.process, instance)
  }

  #startWaiting(): void {
    for (const start of this.#waitingStarts.splice(0)) this.#start(start)
  }

  /** A process may exit during an outage and rely on its restart, as a service of the lab can. */
  #handleExit(id: number, instance: ProgramInstance, reason: string): void {
    const hasFailedToStart = !instance.isReady && !instance.hasLostConnection
    if (hasFailedToStart) this.#failedEnvironment = instance.environment
    if (hasFailedToStart && (!this.#hasBeenReady || ++this.#failedRestarts >= maxFailedRestarts))
      this.#interrupt({ kind: 'exited', reason, isRestart: this.#hasBeenReady })
    else instance.reportExit(reason)
    this.#kill(id, reason)
  }

  #kill(id: number, reason?: string): void {
    const waiting = this.#waitingStarts.findIndex(({ process }) => process === id)
    if (waiting >= 0) this.#waitingStarts.splice(waiting, 1)
    const instance = this.#instances.get(id)
    if (instance === undefined) return
    this.#instances.delete(id)
    this.#startWaiting()
    const atMs = this.#recording.endMs
    const printEnd = (): void => {
      if (reason) this.#print({ instance: instance.name, kind: 'end', text: reason }, atMs)
    }
    this.#killings.push(instance.kill().then(printEnd))
  }

  #print(fields: Omit<ProgramOutputLine, 'atMs'>, atMs = this.#recording.endMs): void {
    const line = { atMs, ...fields, text: removeTerminalCodes(fields.text) }
    if (this.#output.push(line) > maxOutputLines) this.#output.shift()
    this.#options.onOutput?.(this.#redactor.redactLines([line])[0]!)
  }

  /** The output and the traps are complete only after the processes have ended. */
  #explainInterruption(): ProgramInterruption | undefined {
    const interruption = this.#interruption
    const variables = [...this.#traps.reached].sort()
    if (variables.length > 0) {
      const refusal = interruption?.kind === 'refused' ? interruption.message : undefined
      return { kind: 'trapped', variables, refusal }
    }
    if (interruption?.kind !== 'exited' || this.#failedEnvironment === undefined)
      return interruption
    const { possibleListeners, missingPorts, variables: values } = this.#failedEnvironment
    const output = this.#output.map(({ text }) => text).join('\n')
    if (!addressInUsePattern.test(output)) return { ...interruption, missingPorts }
    const named = possibleListeners.filter((name) =>
      output.includes(values[name]!.split(':').at(-1)!),
    )
    const listeners = (named.length > 0 ? named : possibleListeners).map((name) => ({
      name,
      hasHost: values[name]!.includes(':'),
    }))
    return { ...interruption, listeners }
  }

  async finish(done: RunDoneReport): Promise<EndedProgramTrial> {
    this.#waitingStarts.length = 0
    for (const id of this.#instances.keys()) this.#kill(id)
    await Promise.all(this.#killings)
    clearTimeout(this.#trapTimer)
    this.#traps.close()
    this.#temporaryFolder.remove()
    this.#recording.outsideCredentials = []
    const spec = { ...this.#options.spec, liveRecording: this.#recording }
    const run = this.#redactor.redactRun({ spec, done, trace: this.#trace })
    return {
      ...run,
      replacedCredentials: [...this.#redactor.replacedNames],
      output: this.#redactor.redactLines(this.#output),
      timing: this.#timing,
      interruption: this.#explainInterruption(),
    }
  }
}

export function runProgramTrial(
  supervisor: Supervisor,
  options: ProgramTrialOptions,
): LabProcessJobHandle<EndedProgramTrial> {
  const trial = new ProgramTrial(supervisor, options)
  const { id, stop, done } = trial.job
  return { id, stop, done: done.then((report) => trial.finish(report)) }
}
