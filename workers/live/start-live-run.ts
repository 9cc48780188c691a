/**
 * The parent's side of a live run. It keeps the recording, so that the run survives a lab process
 * that hangs, and it owns the sockets, so that the lab process has none.
 */

import { randomBytes } from 'node:crypto'
import type { LabProcessReport } from '../../app/model/protocol/lab-process-messages.ts'
import type {
  LiveAccess,
  LiveActivity,
  LiveCommand,
  LiveReport,
  LiveStep,
  LiveSystem,
} from '../../app/model/protocol/live-types.ts'
import { isInput } from '../../app/model/protocol/live-types.ts'
import type { RunDoneReport, RunSpec } from '../../app/model/protocol/run-types.ts'
import { formatInputTitle } from '../../app/model/protocol/user-inputs.ts'
import type { LiveRecording } from '../../app/model/sdk/orrery.d.ts'
import type { LabProcessJobHandle } from '../../app/simulation/supervisor/lab-process-job.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { CredentialLog } from './credential-log.ts'
import { InputGate } from './input-gate.ts'
import { LiveListeners, type PortChoice } from './live-listeners.ts'
import { appendLiveReport } from './live-recording.ts'
import type { LiveSettings } from './live-settings.ts'

export const createLivePassword = (): string => randomBytes(12).toString('hex')

export interface LiveRunOptions extends PortChoice {
  readonly spec: RunSpec
  readonly settings: LiveSettings
  readonly password: string
  /** Identifies a credential in its placeholder. By default, the credentials are numbered. */
  readonly identify?: (value: string) => string
  onReady(access: LiveAccess): void
  onActivity(entries: readonly LiveActivity[]): void
  /** Called whenever a recording with an input has changed. `read` returns it as it is then. */
  onGrowth?(read: () => RunSpec): void
  onReport?(report: LabProcessReport): void
}

export interface EndedLiveRun {
  readonly done: RunDoneReport
  /** An ordinary run that repeats the live one, or null if it never started. */
  readonly recorded: RunSpec | null
  /** Says why the run ended, unless it stopped normally. */
  readonly reason: string | undefined
}

export interface LiveRun extends LabProcessJobHandle<EndedLiveRun> {
  /** Returns the reason if a limit refuses the action. */
  control(action: LiveCommand['action']): string | null
  /** Adds a notice to the activity, but not to the recording. */
  notify(text: string): void
}

export const hasUserInputs = ({ inputs }: LiveRecording): boolean =>
  inputs.some(({ kind }) => kind !== 'stop')

const maxExamples = 3

function listExampleSteps({ examples, databases, caches }: LiveSystem): LiveStep[] {
  const sql = 'select schemaname, tablename from pg_tables where tableowner = current_user'
  return [
    ...examples
      .slice(0, maxExamples)
      .map((input) => ({ title: `Send ${formatInputTitle(input)} to ${input.to}`, input })),
    ...databases
      .slice(0, 1)
      .map((to) => ({ title: `List the tables of ${to}`, input: { to, sql } })),
    ...caches.map((to) => ({ title: `List the keys in ${to}`, input: { to, command: 'SCAN 0' } })),
  ]
}

export function startLiveRun(supervisor: Supervisor, options: LiveRunOptions): LiveRun {
  const { settings, password } = options
  const { checks, views, routes } = settings
  const knobs = { ...settings.knobs, ...options.spec.knobs }
  const credentials = new CredentialLog({ ...options.spec, knobs }, { identify: options.identify })
  const spec = {
    ...credentials.replaceInLab(options.spec),
    knobs,
    withoutScenarioFaults: true,
  }
  const recording: LiveRecording = {
    kind: 'live',
    epochMs: 0,
    endMs: 0,
    checks,
    views,
    routes,
    inputs: [],
    answers: [],
    outsideCredentials: [],
  }
  let reason: string | undefined
  let opening: Promise<void> | undefined
  let isOpen = false
  let lastNoticeId = 0

  const send = (action: LiveCommand['action'], client?: number): void =>
    job.send?.({ type: 'live', run: job.id, action, client })
  function stop(cause: string): void {
    reason ??= cause
    job.stop()
  }
  const notify = (title: string): void =>
    options.onActivity([
      { id: --lastNoticeId, atMs: recording.endMs, kind: 'notice', to: '', title, event: 0 },
    ])
  const gate = new InputGate(password, { send, stop, notify }, credentials)
  const listeners = new LiveListeners(gate, options)

  async function open({ system }: NonNullable<LiveReport['ready']>): Promise<void> {
    credentials.protoFiles = system.protoFiles
    credentials.addResponse([system.examples, settings.steps])
    const addresses = await listeners.open(system, settings)
    isOpen = true
    options.onReady({
      addresses,
      password,
      system,
      steps: settings.steps.length > 0 ? settings.steps : listExampleSteps(system),
    })
  }

  function readRecorded(): RunSpec {
    return { ...spec, liveRecording: recording }
  }

  function record(report: LiveReport): void {
    appendLiveReport(recording, report)
    if (hasUserInputs(recording)) options.onGrowth?.(readRecorded)
    reason ??= report.limit
    // The activity includes the responses to Send, which no listener sees.
    for (const { body = '' } of report.activity) credentials.addResponse(body)
    gate.deliver(report)
    if (report.activity.length > 0) options.onActivity(report.activity)
    if (report.ready) opening = open(report.ready).catch((error: Error) => stop(error.message))
  }

  // The watchdog also charges idle time, so the limit on the duration replaces its total.
  const limits = { ...spec.limits, cpuMs: Number.MAX_SAFE_INTEGER }
  const job = supervisor.run(
    { ...spec, limits, live: { checks, views, routes, hasFixedDate: settings.fixedDate } },
    (report) => {
      if (report.type === 'live') return record(report)
      // The user can copy a token from any event, such as a request of the scenario's traffic.
      if (report.type === 'trace')
        for (const { bytes } of report.payloads)
          credentials.addResponse(Buffer.from(bytes).toString('latin1'))
      options.onReport?.(report)
    },
  )

  async function finish(done: RunDoneReport): Promise<EndedLiveRun> {
    await opening
    listeners.close()
    const { error, fingerprint } = done.result
    if (!isOpen) return { done, recorded: null, reason: reason ?? error?.message }
    const cause =
      error?.code === 'stopped' ? 'The lab did not respond, so it was ended.' : error?.message
    reason ??=
      fingerprint === ''
        ? `${cause} The recording stops before the event that did not finish.`
        : cause
    return { done, recorded: readRecorded(), reason }
  }

  function control(action: LiveCommand['action']): string | null {
    if (!isInput(action)) send(action)
    else if (action.kind !== 'send') return gate.submit(action)?.message ?? null
    else {
      const { count = 1, ...input } = action
      // With a receiver, the gate reads a streamed response to its end.
      return (
        Array.from({ length: count }, () => gate.submit(input, () => {})).find(Boolean)?.message ??
        null
      )
    }
    return null
  }
  return { id: job.id, stop: job.stop, done: job.done.then(finish), control, notify }
}
