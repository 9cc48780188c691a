/** Where a note's numbers come from: `(=openMs)`, `(=shoppers.checkout.max)`, `(=stillOut)`. */
import { instead, listed, nearest } from '../lab/suggestions.ts'
import type { LabDescription } from '../protocol/lab-description.ts'
import type { CheckResult, RunResult } from '../protocol/run.ts'
import type { SqlAnswer } from '../protocol/sql-query.ts'
import { slugOf } from './link-syntax.ts'
import type { Value } from './number-format.ts'

/** Name → query, from a note's head: each answers one value. */
export type Figures = Readonly<Record<string, string>>

/** A finished run that can be asked in SQL. */
export interface Askable {
  readonly result: Pick<RunResult, 'knobs' | 'metrics' | 'checks' | 'scenario'>
  ask(sql: string): Promise<SqlAnswer>
}

/** What a source comes to, or a sentence about why it comes to nothing. */
export type Reading = Value | { readonly problem: string }

type Known = Pick<LabDescription, 'knobs' | 'checks'>
const refusal = (problem: string): Reading => ({ problem })

/** Reads a number from a run. A figure of the head goes before a knob of the same name. */
export async function numberOf(
  source: string,
  figures: Figures,
  lab: Known,
  run: Askable,
): Promise<Reading> {
  const { result } = run
  if (source.startsWith('check:')) return witnessesOf(source.slice('check:'.length), lab, result)
  if (Object.hasOwn(figures, source)) return answerOf(source, await run.ask(figures[source]!))
  const knob = lab.knobs.find(({ id }) => id === source)
  if (knob !== undefined) return { is: result.knobs[source] ?? knob.default, unit: knob.unit }
  const dot = source.lastIndexOf('.')
  if (dot > 0) return totalOf(source.slice(0, dot), source.slice(dot + 1), result)
  const names = [...Object.keys(figures), ...lab.knobs.map(({ id }) => id)]
  return refusal(`There is no figure and no knob "${source}": ${instead(source, names)}`)
}

const statistics = ['count', 'rate', 'mean', 'p50', 'p95', 'p99', 'max', 'value'] as const
type Statistic = (typeof statistics)[number]
const isStatistic = (word: string): word is Statistic =>
  (statistics as readonly string[]).includes(word)

function totalOf(name: string, statistic: string, { metrics }: Pick<RunResult, 'metrics'>) {
  const total = metrics[name]
  if (total === undefined) {
    const names = Object.keys(metrics)
    const meant = nearest(name, names)
    const others = meant === undefined ? `there are ${listed(names)}.` : `did you mean ${meant}?`
    return refusal(`This run has no metric "${name}": ${others}`)
  }
  const there = statistics.filter((word) => total[word] !== undefined)
  const value = isStatistic(statistic) ? total[statistic] : undefined
  if (value === undefined) {
    return refusal(`${name} has no "${statistic}": ${instead(statistic, there)}`)
  }
  return { is: value, unit: '' }
}

/** The check whose name begins so, or a sentence. */
export function checkOf(
  beginning: string,
  lab: Pick<LabDescription, 'checks'>,
  { checks, scenario }: Pick<RunResult, 'checks' | 'scenario'>,
): CheckResult | string {
  const found = lab.checks.filter(({ name }) => slugOf(name).startsWith(beginning))
  const exact = found.find(({ name }) => slugOf(name) === beginning)
  if (exact === undefined && found.length > 1) {
    return `${found.length} checks begin with "${beginning}": write more of the name.`
  }
  const check = exact ?? found[0]
  if (check === undefined) {
    const names = lab.checks.map(({ name }) => slugOf(name))
    return `There is no check that begins with "${beginning}": ${instead(beginning, names)}`
  }
  const asked = checks.find(({ name }) => name === check.name)
  return asked ?? `"${check.name}" is not asked in ${scenario}.`
}

function witnessesOf(
  beginning: string,
  lab: Known,
  result: Pick<RunResult, 'checks' | 'scenario'>,
): Reading {
  const check = checkOf(beginning, lab, result)
  return typeof check === 'string' ? refusal(check) : { is: check.count, unit: '' }
}

function answerOf(name: string, { columns, rows, problem }: SqlAnswer): Reading {
  if (problem !== null) return refusal(`\`${name}\`: ${problem.message}`)
  if (rows.length !== 1) {
    const count = rows.length === 1 ? '1 row' : `${rows.length} rows`
    return refusal(`\`${name}\` gives ${count}: one value is needed.`)
  }
  if (columns.length !== 1) {
    return refusal(`\`${name}\` gives ${columns.length} columns: one value is needed.`)
  }
  const cell = rows[0]![0] ?? null
  if (cell === null) return refusal(`\`${name}\` gives nothing (null): one value is needed.`)
  return { is: /^-?[\d.]+(e[-+]?\d+)?$/.test(cell) ? Number(cell) : cell, unit: '' }
}
