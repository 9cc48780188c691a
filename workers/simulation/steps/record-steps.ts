/** Repeats a run with probes to answer one question of the stepper. It evaluates no checks. */
import { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import { resolveVariantFiles } from '../../../app/model/lab/lab-files.ts'
import type { RunProblem, RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { FileProbes } from '../../../app/model/protocol/step-probes.ts'
import type { StepAnswer, StepQuestion } from '../../../app/model/protocol/step-recording.ts'
import type { RunInputs } from '../../../app/simulation/session/run-inputs.ts'
import { buildRunInputs, isRunProblem } from '../compile-lab.ts'
import type { SimulationThreadMessage } from '../messages.ts'
import type { SimulationRunner } from '../simulation-runner.ts'
import {
  buildStartFailureReport,
  createSharedTraceRecording,
  listTableDefinitions,
  reportRunPhase,
} from '../single-run.ts'
import { createChangeObserver } from './change-observer.ts'
import { FlowObserver } from './flow-observer.ts'
import type { LiveFrame } from './live-scopes.ts'
import { OriginObserver } from './origins/origin-observer.ts'
import { StepTracker } from './step-tracker.ts'
import {
  type AnsweringObserver,
  createChildrenObserver,
  createVariablesObserver,
} from './value-observers.ts'
import { ValueReader } from './value-reader.ts'

function listProbedFiles({ services }: RunInputs): FileProbes[] {
  const files = new Map<string, FileProbes>()
  for (const service of Object.values(services)) {
    for (const { probes } of [service, ...(service.program?.modules ?? [])])
      if (probes !== undefined) files.set(probes.file, probes)
  }
  return [...files.values()]
}

function createObserver(
  tracker: StepTracker,
  question: StepQuestion,
): FlowObserver | AnsweringObserver {
  switch (question.kind) {
    case 'flow':
      return new FlowObserver(tracker)
    case 'origin':
      return new OriginObserver(tracker, question.subject)
    case 'variables':
      return createVariablesObserver(tracker, question)
    case 'children':
      return createChildrenObserver(tracker, question)
    case 'change':
      return createChangeObserver(tracker, question)
  }
}

export async function recordSteps(
  runner: SimulationRunner,
  run: number,
  requested: RunSpec,
  post: (message: SimulationThreadMessage) => void,
): Promise<void> {
  const startMs = performance.now()
  const { realm } = runner
  const question = requested.steps!
  const spec = { ...requested, history: false }
  const report = (error: RunProblem | null, fingerprint = '', steps?: StepAnswer): void => {
    const empty = buildStartFailureReport(spec, error, startMs)
    const result = { ...empty.result, fingerprint }
    post({
      type: 'report',
      report: { type: 'done', run, ...empty, result, ...(steps && { steps }) },
    })
  }
  // The caller already has the trace, so the process receives only the position of the run.
  const postPosition: typeof post = (message) => {
    if (message.type !== 'chunk') post(message)
  }
  reportRunPhase(post, run, 'booting')
  // The code without probes finds the databases that the original run prepared.
  const prepared = await runner.prepare(spec, undefined, (doing) =>
    reportRunPhase(post, run, 'loading', { doing }),
  )
  if (isRunProblem(prepared)) return report(prepared)
  const probed = buildRunInputs(realm, spec, question.kind === 'origin' ? 'origins' : true)
  if (isRunProblem(probed)) return report(probed)
  const files = listProbedFiles(probed)
  const reader = new ValueReader(realm.api.revealContents)
  const tracker = new StepTracker(files, reader, question.fromRow ?? 0)
  const observer = createObserver(tracker, question)
  tracker.observer = observer
  tracker.skipsEndlessLoops = question.skipsEndlessLoops ?? false
  const originHooks = observer instanceof OriginObserver && observer.flows.hooks
  const createStepHooks = (instance: LiveFrame['instance']) => ({
    ...tracker.createHooks(instance),
    ...originHooks,
  })
  const inputs = { ...probed, createStepHooks }
  const history = observer instanceof FlowObserver
  const recording = createSharedTraceRecording({ ...spec, history }, run, postPosition)
  const ready = await runner.begin({ ...prepared, inputs }, recording)
  if (isRunProblem(ready)) return report(ready)
  const { sim } = ready.session
  tracker.sim = sim
  reportRunPhase(post, run, 'running', { sim })
  realm.api.trackStateProxies(true)
  await runner.advance(ready.session)
  realm.api.trackStateProxies(false)
  tracker.sim = null
  if (runner.stopping) return report({ code: 'stopped', message: 'The run was stopped.' })
  const fingerprint = sim.recorder.fingerprint()
  if (!(observer instanceof FlowObserver)) return report(null, fingerprint, observer.finish())
  const sources = resolveVariantFiles(spec.lab.files, spec.variant, spec.code ?? {})!
  const flow = {
    ...observer.finish(),
    files: files.map((probes) => ({ ...probes, source: sources[probes.file]! })),
    sharedFiles: [...(probed.definition.spec.stepOver ?? [])],
    writes: ready.writeLog?.writes ?? [],
    predecessors: ready.writeLog?.predecessors ?? [],
  }
  if (!(observer instanceof OriginObserver)) return report(null, fingerprint, flow)
  const tables = { shapes: listTableDefinitions(prepared, ready), changes: ready.changes }
  report(null, fingerprint, observer.answer(new SteppedRun(flow, ready.session.reader(), tables)))
}
