/** Formats recorded steps for a terminal. */
import {
  type ChangedLine,
  chooseStartingStep,
} from '../../../app/analysis/stepping/changed-lines.ts'
import { describeStep } from '../../../app/analysis/stepping/describe-step.ts'
import {
  countLineExecutions,
  type LineExecution,
  listLineExecutions,
} from '../../../app/analysis/stepping/line-executions.ts'
import type { RecordedSteps } from '../../../app/analysis/stepping/recorded-steps.ts'
import type { Route } from '../../../app/analysis/stepping/route.ts'
import type { RouteStop } from '../../../app/analysis/stepping/route-stops.ts'
import type { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import type { RecordingCut } from '../../../app/model/protocol/step-recording.ts'
import type { SourceLocation } from '../../../app/model/trace/source-lines.ts'
import { describeEvent } from '../../../app/model/trace/text/describe-event.ts'
import { formatTime, pluralize } from '../../../app/model/trace/text/format-value.ts'
import { groupDigits } from './table.ts'
import type { Terminal } from './terminal.ts'

const maxChangedLines = 40

export function describeCut({ reason, row }: RecordingCut): string {
  const event = `event ${groupDigits(row)}`
  return {
    before: `The run has too many steps, so those before ${event} were not recorded.`,
    steps: `The run has too many steps, so those after ${event} were not recorded.`,
    loop: `The later iterations of very long loops were counted but not recorded, first after ${event}.`,
    depth: `Very deeply nested calls were not recorded, first after ${event}.`,
    values: `The run has too many values, so the summaries after ${event} are incomplete.`,
  }[reason]
}

const readLine = (steps: RecordedSteps, { file, line }: SourceLocation): string =>
  steps
    .source(file)!
    .split(/\r\n?|[\n\u2028\u2029]/)
    [line - 1]!.trim()

const describeExecution = (steps: RecordedSteps, parts: LineExecution): string =>
  parts
    .flatMap((step) =>
      [
        describeStep(steps, step) || [],
        steps.finish(step) < 0 ? 'does not finish in this run' : [],
      ].flat(),
    )
    .join('; ')

function formatOrigin({ origins, tree }: SteppedRun, step: number): string {
  const { kind, id } = origins.get(tree.origins[step]!)!
  return kind === 'startup' ? kind : `${kind} ${id}`
}

function formatStopHeading(run: SteppedRun, stop: RouteStop): string {
  const { steps } = run
  const { trace } = steps
  const time = formatTime(stop.row === 0 ? 0 : trace.time(stop.row))
  const { file, line } = steps.site(stop.step)
  if (stop.kind === 'fault') return `${time}  ${describeEvent(trace, stop.row)} (${file}:${line})`
  const place = `${time}  ${trace.lane(stop.lane).name}`
  const origin = formatOrigin(run, stop.step)
  if (stop.kind === 'interference')
    return `${place}: meanwhile, ${origin} changes ${stop.interference.name}`
  if (stop.link === undefined) return place
  if (stop.link.kind === 'row') return `${place}: ${origin} reads the row in ${stop.link.table}`
  return `${place}: ${origin} ${stop.link.kind === 'item' ? 'takes the waiting item' : 'does the awaited work'}`
}

export function formatRoute(terminal: Terminal, run: SteppedRun, route: Route): string[] {
  const { steps } = run
  const shown = new Set(route.steps)
  const formatStep = (step: number): string[] => {
    const fold = route.findFold(step)
    if (fold?.first === step)
      return [terminal.style('dim', `  … ${groupDigits(fold.count)} more ${fold.kind}`)]
    if (!shown.has(step)) return []
    const site = steps.site(step)
    const values = describeExecution(steps, [step])
    const code = `  ${terminal.style('dim', `${site.file}:${site.line}`)}  ${readLine(steps, site)}`
    return [values === '' ? code : `${code}  ${terminal.style('cyan', `// ${values}`)}`]
  }
  return route.stops.flatMap((stop) => [
    '',
    terminal.style(stop.kind === 'code' ? 'bold' : 'red', formatStopHeading(run, stop)),
    ...(stop.kind === 'fault'
      ? []
      : (stop.kind === 'code' ? stop.steps : [stop.step]).flatMap(formatStep)),
  ])
}

export function formatLineExecutions(
  run: SteppedRun,
  place: SourceLocation,
  executions: readonly LineExecution[],
): string[] {
  const { steps } = run
  const count = countLineExecutions(steps, place.file).get(place.line)!
  return [
    '',
    `${place.file}:${place.line}  ${readLine(steps, place)}`,
    count === 0 ? 'This line never ran.' : `This line ran ${pluralize(count, 'time')}.`,
    ...executions.map((parts) => {
      const step = parts[0]!
      const { name } = steps.trace.lane(steps.lane(step))
      return `  ${formatTime(steps.timeUs(step))}  ${name}  ${formatOrigin(run, step)}  ${describeExecution(steps, parts)}`
    }),
  ]
}

/** Shows each changed line with the execution that is nearest to the failure at `event`. */
export function formatChangedLines(
  terminal: Terminal,
  run: SteppedRun,
  changed: readonly ChangedLine[],
  event: number,
): string[] {
  const { steps } = run
  const anchor = chooseStartingStep(run, changed, event)
  const lines = changed.slice(0, maxChangedLines).flatMap((place) => {
    const executions = listLineExecutions(run.tree, place.file, place.line)
    const own = executions.filter(([step]) => run.tree.origins[step!] === run.tree.origins[anchor])
    const candidates = own.length > 0 ? own : executions
    const parts = candidates.findLast(([step]) => step! <= anchor) ?? candidates[0]
    const code = `  ${place.file}:${place.line}  ${readLine(steps, place)}`
    const count = place.count === 0 ? 'never ran' : `ran ${pluralize(place.count, 'time')}`
    if (parts === undefined) return [code, terminal.style('dim', `      (${count})`)]
    const when = `(${formatOrigin(run, parts[0]!)} at ${formatTime(steps.timeUs(parts[0]!))}; ${count})`
    return [
      code,
      `      ${terminal.style('cyan', describeExecution(steps, parts))}  ${terminal.style('dim', when)}`,
    ]
  })
  const omitted = changed.length - maxChangedLines
  return [
    `  ${terminal.style('bold', 'Values of your changed lines')}`,
    ...lines,
    ...(omitted > 0 ? [`  … and ${pluralize(omitted, 'more changed line')}`] : []),
    ...steps.cuts.map((cut) => `  ${describeCut(cut)}`),
  ]
}
