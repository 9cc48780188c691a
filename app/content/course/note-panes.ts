/**
 * Parses the `panes` block of a course note. Every chapter of a course has examples.
 * Its settings are:
 *
 * - `file`, `from`, `to`, `lines`: The highlighted lines, as in a lesson's excerpt. The file is
 *   named without its variant's folder.
 * - `mark`: Trace stops at the first highlighted line that contains this text.
 * - `stop`: Optional. If the lines are a declaration, such as an index, this names the file and the
 *   start of the line at which the request uses it.
 * - `request`: An event of the request, timer, or connection to follow. `execution 3` or `execution
 *   last` selects it by the marked line instead.
 * - `chart`: The ID of one of the lab's charts, or a chart as JSON without an ID. Without a chart,
 *   the note shows those of its lab.
 * - `compare`: Optional. The variant or the `knob=value` that the charts overlay. It must not
 *   answer `try`. After an experiment, the charts overlay the note's own run.
 * - `until`: Optional. The time in milliseconds at which the charts of the note's own run end, such
 *   as just before the end of the load.
 * - `slider`: Optional. `knob=value` offers that parameter. The value must change a check or a
 *   total.
 * - `variants`: Optional. The variants that the note offers besides those of its links and of
 *   `compare`.
 * - `figure`, `code`, `charts`, `trace`: What to notice at the moment of the first link, in the
 *   highlighted lines, in the charts, and at the step of `mark`. The tab in which the note opens
 *   needs its caption, unless it is Figure.
 * - `tab`, `without`: Optional. The tab in which the note opens instead of `figure`. `without:
 *   figure` omits a figure that cannot show the point.
 * - `build`: In the place of `-` and `+`, suggests all differences from the note's variant to this
 *   one.
 * - `quantity`: What the question asks about, as `NAME = last CHART`, `NAME = highest CHART`, or
 *   `NAME = TOTAL`, such as `Failed orders = shoppers.order failed`. A chart's first line counts.
 *   Without it, the result leads with an expected total or check.
 * - `try`, `-`, `+`, `in`: Optional. A suggested edit, and its file if that differs. `try` alone
 *   suggests the slider's value. Prefer that to replacing `knob(…)`, which checks and figures also
 *   read.
 * - `limit`: A total, such as `calls`, that must not be much higher than with the suggested code.
 * - `exact`: A total that must equal that of the suggested code, if a larger change is also wrong.
 * - `also`: A scenario with a fault in the short form of `--fault`, which tests a condition of the
 *   task that the lab's scenarios do not. Repeat it for further runs.
 * - `result`, `expect`: The explanation that follows the edited run, and each change that it relies
 *   on, as `note --courses` prints it.
 * - `cost`: In the place of `quantity`, if the question asks what a fix costs. The learner's code
 *   does not have to match it.
 * - `write`: The lines of the suggested code that the learner writes, as `file="…" from="…"` with
 *   an optional `to` or `lines`. Select about ten at most. A `build` without it offers only its
 *   diff.
 * - `todo`, `stub`: The comment that states the goal, and the code that runs until it is reached.
 *   Repeat them for further lines. Without `write`, the comment precedes the line that `-` changes.
 * - `above`: Optional, and only without `write`. The start of an earlier line that the comment
 *   precedes instead, if finding the line to change is part of the task.
 * - `hide`: Optional. The start of a comment that the draft omits, because it tells the answer.
 * - `hint`: Markdown that says what to write. The learner sees it only on request.
 */
import type { ChartDefinition } from '../../analysis/charts/chart-definition.ts'
import {
  parseQuantitySetting,
  type QuantitySetting,
} from '../../analysis/compare/measure-quantity.ts'
import { parseFaultArgument } from '../../analysis/formats/fault-argument.ts'
import { suggestAlternatives } from '../../model/lab/name-suggestions.ts'
import type { Fault } from '../../model/sdk/orrery.d.ts'
import type { CodeChange } from '../lesson/code-change.ts'
import { type CodeExcerptSettings, parseBlockSettings } from '../lesson/code-excerpts.ts'
import type { CodeGap } from './starting-code.ts'

export const readerTabs = ['figure', 'code', 'charts', 'trace'] as const
export type ReaderTab = (typeof readerTabs)[number]

/** A run with a scenario's own seed and parameters, in which the learner's code is also judged. */
export interface FurtherRun {
  readonly scenario: string
  /** The faults in addition to those of the scenario. */
  readonly faults: readonly Fault[]
}

export interface NoteSuggestion {
  /** Markdown that names the change and asks about its effect. */
  readonly prompt: string
  /** Markdown that explains the effect. It appears after the run. */
  readonly result: string
  /** The changes that `result` relies on, as `nameChange` writes them. */
  readonly expected: readonly string[]
  /** A total that the learner's code must keep low, as `nameTotal` writes it. */
  readonly limit?: string | undefined
  /** A total that must equal that of the suggested code. */
  readonly exact?: string | undefined
  readonly furtherRuns: readonly FurtherRun[]
  readonly quantity: QuantitySetting | undefined
  /** The quantity is the price of a fix, so the learner's code does not have to match it. */
  readonly isCost: boolean
}

export interface NoteEdit extends NoteSuggestion {
  readonly change: CodeChange
  readonly gap: CodeGap | undefined
}

export interface NotePanes {
  /** The name of the file within the variant. */
  readonly file: string
  /** Selects the highlighted lines. Trace stops at the line of `mark`. */
  readonly excerpt: CodeExcerptSettings
  /** Where Trace stops instead, if the highlighted lines declare something that is used there. */
  readonly stop: CodeExcerptSettings | undefined
  /** An event selector, or `execution N` for an execution of the marked line. */
  readonly request: string
  /** Each is the ID of a lab's chart, or the note's own chart. With none, the lab's are shown. */
  readonly charts: readonly (string | ChartDefinition)[]
  /** The variant or the `knob=value` that the charts overlay. */
  readonly compare: string | undefined
  /** The time at which the charts end until the learner zooms out. */
  readonly untilMs: number | undefined
  /** A parameter, and a value at which it changes the run. */
  readonly slider: { readonly knob: string; readonly value: string } | undefined
  /** The variants that the note offers besides those of its links and of `compare`. */
  readonly variants: readonly string[]
  /** Says what to notice in each tab. It applies only to the note's own code, run, and moment. */
  readonly captions: Readonly<Partial<Record<ReaderTab, string>>>
  /** The tabs that the note offers, and the one in which it opens. */
  readonly tabs: readonly ReaderTab[]
  readonly tab: ReaderTab
  readonly edit: NoteEdit | undefined
  /** Suggests the value of `slider` instead of an edit. */
  readonly sliderSuggestion: NoteSuggestion | undefined
}

const excerptKeys = ['file', 'from', 'to', 'lines', 'mark']
const gapKeys = ['write', 'todo', 'stub', 'above', 'hide', 'hint']
const editKeys = [
  'try',
  'in',
  '-',
  '+',
  'build',
  'result',
  'expect',
  'limit',
  'exact',
  'also',
  'quantity',
  'cost',
  ...gapKeys,
]
const paneKeys = ['stop', 'request', 'chart', 'compare', 'until', 'slider', 'variants']
const keys = [...excerptKeys, ...paneKeys, ...editKeys, ...readerTabs, 'tab', 'without']
const repeatableKeys = ['chart', '-', '+', 'expect', 'also', 'todo', 'stub']

function readEntries(text: string): Map<string, string[]> | string {
  const entries = new Map<string, string[]>()
  // An indented line continues the previous one.
  for (const line of text.replace(/\r?\n +/g, ' ').split(/\r?\n/)) {
    if (line === '') continue
    const [, sign, key = sign, value = ''] = /^(?:([-+])|(\w+):)(?: (.*))?$/.exec(line) ?? []
    if (key === undefined) return `Write "${line}" as "name: value", or indent it.`
    if (!keys.includes(key)) return `Unknown setting "${key}": ${suggestAlternatives(key, keys)}`
    if (entries.has(key) && !repeatableKeys.includes(key)) return `"${key}" occurs twice.`
    entries.set(key, [...(entries.get(key) ?? []), value])
  }
  return entries
}

function readGap(entries: ReadonlyMap<string, string[]>): CodeGap | undefined {
  const [task, [settings] = []] = [entries.get('todo'), entries.get('write')]
  const lines = settings ? parseBlockSettings(` ${settings}`) : undefined
  const [above, hidden, hint] = ['above', 'hide', 'hint'].map((key) => entries.get(key)?.[0])
  return task && { lines, task, stub: entries.get('stub') ?? [], above, hidden, hint }
}

/** The run validates the fields of the fault. */
function readFurtherRun(text: string): FurtherRun {
  const [scenario = '', ...faults] = text.split(' ')
  return { scenario, faults: faults.map((fault) => parseFaultArgument(fault) as Fault) }
}

/** Checks and figures still read these parameters after the edit. */
export function listRemovedKnobs({ change }: NoteEdit): string[] {
  if ('variant' in change) return []
  const { find, put } = change
  return [...find.matchAll(/\bknob(?:<\w+>)?\('(\w+)'\)/g)].flatMap(([call, knob]) =>
    put.includes(call) ? [] : knob!,
  )
}

/** Returns an error message if the block is invalid. */
export function parseNotePanes(text: string): NotePanes | string {
  const entries = readEntries(text)
  if (typeof entries === 'string') return entries
  const get = (key: string): string | undefined => entries.get(key)?.join('\n')
  const hasSuggestion = editKeys.some((key) => entries.has(key))
  const hasEdit =
    hasSuggestion &&
    (!entries.has('slider') || ['in', '-', '+', 'build'].some((key) => entries.has(key)))
  const missing = ['file', 'from', 'mark', 'request']
    .concat(hasSuggestion ? ['try', 'result', 'expect'] : [], hasEdit && !get('build') ? ['-'] : [])
    .concat(
      gapKeys.some((key) => entries.has(key)) ? ['todo'] : [],
      get('stub') || (get('todo') && get('build')) ? ['write'] : [],
    )
    .find((key) => !get(key))
  if (missing !== undefined) return `The block needs a line that starts with "${missing}".`
  if (get('write') && get('above')) return 'Use either "write" or "above", but not both.'
  const [knob, value = ''] = get('slider')?.split('=') ?? []
  if (knob !== undefined && value === '')
    return `Write the slider as "${knob}=VALUE", with a value that changes the run.`
  let charts: NotePanes['charts']
  try {
    charts = (entries.get('chart') ?? []).map((chart, index) =>
      chart.startsWith('{') ? { id: `note-${index + 1}`, ...JSON.parse(chart) } : chart,
    )
  } catch (error) {
    return `A chart is not valid JSON: ${(error as Error).message}`
  }
  const untilMs = entries.has('until') ? Number(get('until')) : undefined
  if (untilMs !== undefined && !(untilMs > 0))
    return 'Write "until" as a positive number of milliseconds.'
  if (hasSuggestion && get('compare') === (get('build') ?? (hasEdit ? '' : get('slider'))))
    return '"compare" would show the result of "try" before it has run. Remove that line.'
  if (entries.has('without') && get('without') !== 'figure')
    return 'Every run offers Code, Charts, and Trace, so "without" can name only figure.'
  const tabs = readerTabs.filter((name) => name !== get('without'))
  const tab = tabs.find((name) => name === (get('tab') ?? name))
  if (tab === undefined) return `The note has no tab "${get('tab')}". Use ${tabs.join(', ')}.`
  const [, stopFile, from = ''] = /^(\S+) *(.*)$/.exec(get('stop') ?? '') ?? []
  if (get('quantity') && get('cost')) return 'Use either "quantity" or "cost", but not both.'
  const quantity = parseQuantitySetting(get('quantity') ?? get('cost'))
  if (typeof quantity === 'string') return quantity
  const suggestion = {
    quantity,
    isCost: entries.has('cost'),
    prompt: get('try')!,
    result: get('result')!,
    expected: entries.get('expect')!,
    limit: get('limit'),
    exact: get('exact'),
    furtherRuns: (entries.get('also') ?? []).map(readFurtherRun),
  }
  const edit = {
    ...suggestion,
    gap: readGap(entries),
    change: get('build')
      ? { variant: get('build')! }
      : { file: get('in') ?? get('file')!, find: get('-')!, put: get('+') ?? '' },
  }
  if (hasEdit && knob !== undefined && listRemovedKnobs(edit).includes(knob))
    return `The edit replaces knob('${knob}'), so the slider would show a value that the code ignores. Omit "-" and "+" to suggest the slider's value.`
  return {
    file: get('file')!,
    excerpt: Object.fromEntries(excerptKeys.filter(get).map((key) => [key, get(key)!])),
    stop: stopFile ? { file: stopFile, from, mark: from } : undefined,
    request: get('request')!,
    charts,
    compare: get('compare'),
    untilMs,
    slider: knob === undefined ? undefined : { knob, value },
    variants: get('variants')?.split(' ') ?? [],
    captions: Object.fromEntries(readerTabs.filter(get).map((name) => [name, get(name)])),
    tabs,
    tab,
    edit: hasEdit ? edit : undefined,
    sliderSuggestion: hasSuggestion && !hasEdit ? suggestion : undefined,
  }
}
