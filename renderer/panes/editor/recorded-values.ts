/** Derives the editor's values, counts, and hovers from the recorded steps of a run. */
import { findValueLine } from '../../../app/analysis/stepping/describe-step.ts'
import {
  countLineExecutions,
  findLineSite,
  selectLineSteps,
} from '../../../app/analysis/stepping/line-executions.ts'
import type { RecordedSteps } from '../../../app/analysis/stepping/recorded-steps.ts'
import type { Route } from '../../../app/analysis/stepping/route.ts'
import { listKnownChildren, type ValueNode } from '../../../app/analysis/stepping/step-variables.ts'
import type { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import { thrownOperand } from '../../../app/model/protocol/step-recording.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { t } from '../../base/i18n/translate.ts'
import type { Recording } from '../../workspace/stepping/record-steps.ts'
import { describeExecution, describeInterruption } from '../trace/step-text.ts'
import type { EditorLineMark, LineInspector } from './decorations.ts'

/** The steps whose values appear beside each line of a file. */
type LineSteps = ReadonlyMap<number, readonly number[]>

/** This fits one row of a small window. The current line can use two. */
const maxValueLength = 90
/** Matches a string, which stays as it is, or a number and the digits of it that are shown. */
const longFractionPattern = /'[^']*'|(\d\.0*[1-9]\d{3})\d{4,}\b/g
const maxHoverChildren = 20
const countFormat = new Intl.NumberFormat('en', { notation: 'compact' })

/** Counts the executions of the lines in functions, and dims the lines that never ran. */
export function markExecutionCounts(steps: RecordedSteps, file: string): EditorLineMark[] {
  return [...countLineExecutions(steps, file)].flatMap(([line, count]): EditorLineMark[] => {
    const site = findLineSite(steps, file, line)!
    const isCounted =
      site.line === line && (site.function > 0 || site.loops.length > 0 || count === 0)
    const text = `${count < 10_000 ? count : countFormat.format(count)}×`
    const marks: EditorLineMark[] = isCounted ? [{ line, kind: 'count', text }] : []
    return count === 0 ? [...marks, { line, kind: 'unexecuted' }] : marks
  })
}

/** A line that the request has not reached yet shows its later execution. */
export function chooseLineSteps(
  { steps, tree }: SteppedRun,
  route: Route,
  file: string,
  step: number,
): LineSteps {
  const own = route.interferences.has(step) ? [step] : route.allSteps
  // The user can open a file of another service than the one that executes the step.
  const inFile = own.filter((other) => steps.site(other).file === file)
  const anchor = inFile.some((other) => steps.lane(other) === steps.lane(step))
    ? step
    : (inFile.findLast((other) => other <= step) ?? inFile[0] ?? step)
  const earlier = selectLineSteps(tree, own, file, anchor)
  const lines = new Map(earlier)
  const frames = new Map(
    [...earlier.values()].flat().map((part) => [steps.site(part).owner, steps.frame(part)]),
  )
  for (const [line, parts] of selectLineSteps(tree, own, file, anchor, Infinity)) {
    // One function never shows the values of two calls.
    const frame = frames.get(steps.site(parts[0]!).owner) ?? steps.frame(parts[0]!)
    if (!lines.has(line) && frame === steps.frame(parts[0]!)) lines.set(line, parts)
  }
  // The constants of an enclosing function were computed before the request.
  const startup = selectLineSteps(tree, listEnclosingSteps(tree, anchor), file, anchor)
  for (const [line, parts] of startup) if (!lines.has(line)) lines.set(line, parts)
  return new Map([...lines].map(([line, parts]) => [line, parts.map((part) => steps.last(part))]))
}

/**
 * Lists the numeric constants that the functions around a step computed while its instance started.
 */
function listEnclosingSteps(
  { steps, origins, topLevelSteps }: SteppedRun['tree'],
  step: number,
): number[] {
  const { file, line } = steps.site(step)
  const found: number[] = []
  const start = topLevelSteps.findLast((at) => at <= step && steps.lane(at) === steps.lane(step))
  const origin = origins[start ?? -1] ?? 0
  for (let at = ~origin; at >= 0 && at < step && origins[at]! < 0; at++) {
    const site = steps.site(at)
    const encloses = site.file === file && site.owner.line <= line && line <= site.owner.endLine
    if (origins[at] !== origin || !encloses || !site.isConstant) continue
    if ([...steps.values(at).values()].every((text) => /^(-?\d|NaN)/.test(text))) found.push(at)
  }
  // If the function ran twice, the step can belong to either call.
  return found.filter((at) =>
    found.every((other) => other === at || steps.site(other) !== steps.site(at)),
  )
}

/** Describes the one row that a statement updates, as in `balances.points: 19 → 0`. */
function describeUpdate({ steps, rows }: SteppedRun, step: number): string {
  const writes = rows.queriesByStep.get(steps.start(step))?.flatMap((query) => query.writes) ?? []
  if (writes.length !== 1 || writes[0]!.op !== 'update') return ''
  const { table, row, before, after } = writes[0]!
  return row.table.columns
    .flatMap((column, at) =>
      before![at] === after![at] ? [] : `${table}.${column}: ${before![at]} → ${after![at]}`,
    )
    .join(', ')
}

export function markValues(run: SteppedRun, lines: LineSteps, step: number): EditorLineMark[] {
  const { steps } = run
  return [...lines].flatMap(([line, all]): EditorLineMark[] => {
    const parts = all.filter((part) => steps.site(part).line === line)
    const isUnfinished = parts.length > 0 && steps.finish(parts[0]!) < 0 && steps.cuts.length === 0
    const whole = [
      isUnfinished && describeInterruption(steps, parts[0]!),
      ...parts.map((part) => describeUpdate(run, part)),
      describeExecution(steps, all, line, step),
    ]
      .filter(Boolean)
      .join('; ')
      .replace(longFractionPattern, (text, kept) => (kept ? `${kept}…` : text))
    if (whole === '') return []
    const length = all.includes(steps.last(step)) ? 2 * maxValueLength : maxValueLength
    const text = whole.length > length ? `${whole.slice(0, length)}…` : whole
    const hasThrown = parts.some((part) => steps.values(part).has(thrownOperand))
    return [
      {
        line: findValueLine(steps, steps.site(all[0]!).file, line),
        kind: 'value',
        text,
        color: hasThrown ? 'fail' : all.every((part) => part > step) ? 'later' : '',
      },
    ]
  })
}

/** Describes a variable or one of its properties after a step. `likely` steps load with it. */
export async function describeVariableAt(
  { run: { steps }, variables }: Recording,
  step: number,
  path: readonly string[],
  likely: readonly number[],
): ReturnType<LineInspector['describeVariable']> {
  const listChildren = async (parent: ValueNode): Promise<ValueNode[]> => {
    const known = listKnownChildren(parent)
    return known.length > 0 || parent.size === 0 ? known : variables.loadChildren(parent, 0)
  }
  await variables.load(step, likely)
  let node = variables.get(step)?.find(({ label }) => label === path[0])
  if (node === undefined || /^(function|class)\b/.test(node.text)) return null
  for (const name of path.slice(1)) {
    const child: ValueNode | undefined = (await listChildren(node)).find(
      ({ label }) => label === name,
    )
    // A method or a missing property shows the object that it was read from.
    if (child === undefined) break
    node = child
  }
  const children = (await listChildren(node)).slice(0, maxHoverChildren)
  const rows = [
    `${[path[0], ...node.labels].join('.')} = ${node.text}`,
    ...children.map(({ label, text }) => `  ${label}: ${text}`),
    ...(children.length < node.size ? ['  …'] : []),
  ]
  return {
    text: rows.map((row) => row.replace(/[\r\n]/g, ' ')).join('\n'),
    moment: t('editor.valueAfterLine', {
      line: steps.site(step).line,
      time: formatTime(steps.timeUs(step)),
    }),
  }
}
