/** Finds what used a saturated machine, and when its queue began to grow. */
import type { RunDoneReport } from '../../model/protocol/run-types.ts'
import { groupBy } from '../../model/trace/collections.ts'
import { EventKind } from '../../model/trace/format.ts'
import { HandlerByRowIndex } from '../../model/trace/indexes/handler-by-row.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import type { PreparedDesign } from './assemble-lab.ts'
import { getQueriedDatabase } from './count-calls.ts'
import { challengePlatform } from './platform.ts'
import { findMeasuredPeriod } from './resource-usage.ts'
import type { Overload } from './verdict-types.ts'

const maxConsumers = 5
const maxLabelLength = 400
/** A scan examines this many rows for each one that it returns, in this share of its time. */
const scan = { ratio: 10, timeShare: 0.25 }

type Consumer = Overload['consumers'][number]

/** A piece of work for the machine. `row` is the event at which it was requested. */
interface Job {
  readonly row: number
  readonly waitUs: number
  readonly busyUs: number
}

/** Returns undefined if the trace has no work of the machine during the measured traffic. */
export function analyzeOverload(
  trace: TraceReader,
  report: RunDoneReport,
  design: PreparedDesign,
  machine: string,
): Overload | undefined {
  const { fromMs, untilMs } = findMeasuredPeriod(report)
  const jobs = listMachineJobs(trace, machine).filter(({ row }) => trace.time(row) < untilMs * 1000)
  const measured = jobs.filter(({ row }) => trace.time(row) >= fromMs * 1000)
  if (measured.length === 0) return undefined
  const { scenario, seed } = report.result
  const { trial } = design.scenarios.find(({ id }) => id === scenario)!
  const event = findOnset(jobs, measured, design.challenge.spec.trials[trial]!.p99Ms * 1000)
  return {
    machine,
    moment: { scenario, seed, event },
    atMs: Math.round(trace.time(event) / 1000),
    consumers: listConsumers(trace, report, design, measured)
      .slice(0, maxConsumers)
      .map((item) => ({ ...item, share: Math.round(item.share * 100) / 100 })),
  }
}

/** Returns the jobs in the order in which they were requested. */
export function listMachineJobs(trace: TraceReader, machine: string): Job[] {
  const jobs: Job[] = []
  const { database, broker } = challengePlatform
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    const cause = trace.parent(row)
    const lane = trace.lane(trace.instance(row))
    const since = (earlier: number) => trace.time(row) - trace.time(earlier)
    if (kind === EventKind.worked && lane.name === machine) {
      const busyUs = trace.value(cause)
      jobs.push({ row: cause, waitUs: since(cause) - busyUs, busyUs })
    } else if (kind === EventKind.accept && machine === 'broker') {
      jobs.push({ row: cause, waitUs: since(cause), busyUs: broker.messageMs * 1000 })
    } else if (kind === EventKind.rows && trace.kind(cause) === EventKind.execute) {
      const query = trace.parent(cause)
      if (getQueriedDatabase(trace, query) !== machine) continue
      const { workUs = 0 } = (trace.payload(cause) ?? {}) as { workUs?: number }
      const busyUs = workUs + Math.max(0, since(cause) - database.linkMs * 1000)
      const waitUs = Math.max(0, trace.time(cause) - trace.time(query) - workUs)
      jobs.push({ row: query, waitUs, busyUs })
    }
  }
  return jobs.sort((a, b) => a.row - b.row)
}

/** Returns the start of the stretch of waiting that leads up to the first long wait. */
export function findOnset(jobs: readonly Job[], measured: readonly Job[], limitUs: number): number {
  const late =
    measured.find(({ waitUs }) => waitUs > limitUs / 2) ??
    measured.reduce((a, b) => (b.waitUs > a.waitUs ? b : a))
  // The statements of an open transaction do not wait, so only a whole interval can end a stretch.
  const calmUs = 250_000
  let onset = late
  let calmWorkUs = 0
  for (const job of jobs.slice(0, jobs.indexOf(late)).reverse()) {
    if (job.waitUs > late.waitUs / 10) [onset, calmWorkUs] = [job, 0]
    else calmWorkUs += job.busyUs
    if (calmWorkUs > calmUs) break
  }
  return onset.row
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
const sumBusyUs = (jobs: readonly Job[]): number => sum(jobs.map(({ busyUs }) => busyUs))

/** Groups jobs by their line of code. The largest consumer comes first. */
export function listConsumers(
  trace: TraceReader,
  report: RunDoneReport,
  { files, system }: PreparedDesign,
  jobs: readonly Job[],
): Consumer[] {
  const handlers = new HandlerByRowIndex(trace)
  handlers.extend(trace.count)
  const groups = new Map<string, Omit<Consumer, 'count' | 'share'> & { own: Job[] }>()
  const totalUs = sumBusyUs(jobs) || 1
  for (const job of jobs) {
    const isCpuWork = trace.kind(job.row) === EventKind.work
    const ownFile = (row: number) => system.files[trace.lane(trace.instance(row)).service]
    // A component runs none of the design's code, so its work belongs to the call that it serves.
    const isComponent = isCpuWork && ownFile(job.row) === undefined
    const served = isComponent ? handlers.getArrivalRow(job.row) : 0
    const row = (served && trace.parent(served)) || job.row
    const arrival = handlers.getArrivalRow(row)
    const handler = arrival === 0 ? '' : trace.name(arrival)
    const file = trace.module(row) ?? ownFile(row)
    const line = trace.line(row)
    const source = files[file ?? '']?.split('\n')[line - 1]
    const label = shorten(trace.name(row) || source || 'Computation')
    const key = JSON.stringify([label, handler, file, line])
    const own = groups.get(key)?.own ?? []
    own.push(job)
    groups.set(key, {
      label,
      ...(handler !== '' && { handler }),
      own,
      ...(source !== undefined && { file: file!, line }),
    })
  }
  return [...groups.values()]
    .map(({ own, ...group }) => {
      const rows = summarizeRows(report, own)
      return { ...group, count: own.length, share: sumBusyUs(own) / totalUs, ...(rows && { rows }) }
    })
    .sort((a, b) => b.share - a.share)
}

function summarizeRows({ tableReads = {} }: RunDoneReport, jobs: readonly Job[]): Consumer['rows'] {
  const reads = jobs.flatMap(({ row }) => tableReads[row] ?? [])
  const [largest] = [...groupBy(reads, ({ table }) => table)]
    .map(([table, own]) => ({ table, total: sum(own.map(({ examined }) => examined)) }))
    .sort((a, b) => b.total - a.total)
  if (largest === undefined) return undefined
  const examined = Math.round(largest.total / reads.length)
  const returned = Math.round(sum(reads.map((read) => read.returned)) / reads.length)
  const examiningUs = largest.total * challengePlatform.database.examinedRowMs! * 1000
  const isScan =
    examined >= scan.ratio * Math.max(1, returned) &&
    examiningUs >= scan.timeShare * sumBusyUs(jobs)
  return { table: largest.table, examined, returned, isScan }
}

function shorten(text: string): string {
  const line = text.trim().replace(/\s+/g, ' ')
  return line.length > maxLabelLength ? `${line.slice(0, maxLabelLength)}…` : line
}
