/** The `step` command prints the lines of one request, or each execution of one line. */
import { describeStep } from '../../../app/analysis/stepping/describe-step.ts'
import {
  countLineExecutions,
  type LineExecution,
  listLineExecutions,
} from '../../../app/analysis/stepping/line-executions.ts'
import type { Route } from '../../../app/analysis/stepping/route.ts'
import { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import type { SourceLocation } from '../../../app/model/trace/source-lines.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import { UsageError } from '../args/usage-error.ts'
import { formatOrigin, listOrigin } from '../list-origin.ts'
import { formatProblemLine, formatRunTitle } from '../output/run-report.ts'
import { describeCut, formatLineExecutions, formatRoute } from '../output/step-report.ts'
import { evaluateRun, reportVerdict } from '../output/violation-exit-code.ts'
import { type RecordedCliRun, recordRun } from '../record-run.ts'
import { type CliCommandContext, requireExercise, resolveCliRun } from '../resolve-run-arguments.ts'

const maxSuggestedRequests = 8

/** Returns the exit code. The steps of a run that threw or looped are still printed. */
export async function executeStepCommand(
  context: CliCommandContext,
  request: Extract<CliRequest, { command: 'step' }>,
): Promise<number> {
  const { terminal } = context
  const { target, exercise } = request
  const resolved = await resolveCliRun(context, request.run, exercise)
  const spec = {
    ...resolved.spec,
    ...(exercise && { exercise: requireExercise(resolved.description, exercise).id }),
  }
  const { run, done, ask } = await recordRun(
    context,
    spec,
    ('request' in target && target.request) || 0,
  )
  const { error, fingerprint } = done.result
  if (error !== null) terminal.printError(terminal.style('red', formatProblemLine(error, spec)))
  if (!(run instanceof SteppedRun)) {
    if (run.reason !== 'unfinished') terminal.printError(terminal.style('red', run.message))
    return 1
  }
  const { steps } = run
  if ('path' in target) {
    const route = target.request === undefined ? undefined : findRoute(run, target.request)
    const entries = await listOrigin(run, ask, { ...target, ...resolveLine(run, target) }, route)
    await terminal.print(
      request.json ? JSON.stringify({ fingerprint, origin: entries }) : formatOrigin(entries),
    )
    return error === null ? 0 : 1
  }
  const subject = 'request' in target ? findRoute(run, target.request) : resolveLine(run, target)
  const isLine = 'file' in subject
  const executions = isLine
    ? listLineExecutions(run.tree, subject.file, subject.line)
    : subject.allSteps.filter((step) => steps.last(step) === step).map((step) => [step])
  const cuts = steps.cuts.map(describeCut)
  if (request.json) {
    const listed = await listJsonSteps(run, ask, executions, isLine ? subject.line : undefined)
    if (typeof listed === 'string') {
      terminal.printError(terminal.style('red', listed))
      return 1
    }
    const count = isLine && { count: countLineExecutions(steps, subject.file).get(subject.line) }
    await terminal.print(JSON.stringify({ fingerprint, ...count, cuts, error, steps: listed }))
  } else {
    const lines = isLine
      ? formatLineExecutions(run, subject, executions)
      : formatRoute(terminal, run, subject)
    const title = formatRunTitle(terminal, resolved.title, spec)
    await terminal.print(title, lines.join('\n'), '', ...cuts, `fingerprint  ${fingerprint}`)
  }
  if (error !== null) return 1
  return request.failOnViolation
    ? reportVerdict(terminal, evaluateRun(done.result, !spec.withoutScenarioFaults))
    : 0
}

function findRoute(run: SteppedRun, event: number): Route {
  const { trace } = run.steps
  const origin = (event <= trace.count && trace.request(event)) || event
  if (run.origins.has(origin)) return run.getRoute(origin)
  const step = run.tree.stepsByEvent.get(event)
  if (step !== undefined) return run.getRoute(run.tree.origins[step]!)
  const all = [...run.origins.values()].filter(({ id }) => id > 0)
  const requests = all.filter(({ kind }) => kind === 'request')
  const nearest = (requests.length > 0 ? requests : all)
    .map(({ id }) => id)
    .sort((a, b) => Math.abs(a - event) - Math.abs(b - event))
    .slice(0, maxSuggestedRequests)
    .sort((a, b) => a - b)
  const advice =
    nearest.length === 0
      ? 'Use --line instead.'
      : `A request has the number of its first event. The nearest are ${nearest.join(', ')}.`
  throw new UsageError(`The run has no request ${event} that executed any code. ${advice}`)
}

/** The file can also be named by its path in the lab's folder, such as `services/order.ts`. */
function resolveLine({ steps }: SteppedRun, { file: path, line }: SourceLocation): SourceLocation {
  const files = steps.flow.files.map(({ file }) => file)
  const [file] = files
    .filter((name) => `/${path}`.endsWith(`/${name}`))
    .sort((a, b) => b.length - a.length)
  if (file === undefined)
    throw new UsageError(`The run has no file "${path}": ${suggestAlternatives(path, files)}`)
  const lines = [...countLineExecutions(steps, file).keys()]
  if (lines.includes(line)) return { file, line }
  const [nearest] = lines.sort((a, b) => Math.abs(a - line) - Math.abs(b - line))
  const advice = nearest === undefined ? '' : ` The nearest one is on line ${nearest}.`
  throw new UsageError(`${file} has no statement on line ${line}.${advice}`)
}

/** Returns the reason if the variables are refused. */
async function listJsonSteps(
  { steps, tree }: SteppedRun,
  ask: RecordedCliRun['ask'],
  executions: readonly LineExecution[],
  line: number | undefined,
): Promise<object[] | string> {
  const variablesByStep = new Map<number, Record<string, string>>()
  for (let missing = executions.map((parts) => parts.at(-1)!); missing.length > 0;) {
    const answer = await ask({ kind: 'variables', steps: missing, isTextOnly: true })
    if (answer.kind === 'refused') return answer.message
    if (answer.kind !== 'variables' || answer.steps.length === 0) break
    for (const [step, visible] of answer.steps) {
      const variables = visible.map((index) => answer.variables[index]!)
      variablesByStep.set(
        step,
        Object.fromEntries(variables.map(({ name, value }) => [name, answer.values[value]!.text])),
      )
    }
    missing = missing.filter((step) => !variablesByStep.has(step))
  }
  return executions.map((parts) => {
    const step = parts.at(-1)!
    return {
      file: steps.site(step).file,
      line: line ?? steps.site(step).line,
      instance: steps.trace.lane(steps.lane(step)).name,
      request: Math.max(0, tree.origins[step]!),
      event: steps.row(step),
      atMs: steps.timeUs(step) / 1000,
      completed: steps.finish(step) >= 0,
      summary: parts.flatMap((part) => describeStep(steps, part) || []).join('; '),
      variables: variablesByStep.get(step) ?? {},
    }
  })
}
