/** The subjects with which the judge probes the promises of a learner's model. */
import { sleep } from 'orrery'
import type {
  PlannedCheck,
  PlannedOperation,
  PlannedStep,
  PlannedSubject,
} from '../../../app/design/model/plan-types.ts'
import type { Occurrences, Subject, SubjectFactory } from '../judge/probe.ts'
import type { Session } from '../judge/session.ts'
import { createFreshReader, type FreshReader } from './fresh-reader.ts'
import { plan } from './plan.ts'
import { type PreparedRequest, ProbeData } from './probe-data.ts'
import { download, findStep, findTable, readResult } from './protocol.ts'
import { createRivals } from './rivals.ts'
import { StepObserver } from './step-observer.ts'

/** Loaded rows reach the replicas, and devices connect, within this time. */
const settleMs = 150
const copies = 3

export const subjects: Record<string, SubjectFactory> = Object.fromEntries(
  plan.subjects.map((planned) => {
    async function create(session: Session): Promise<Subject | undefined> {
      const data = new ProbeData(session)
      const subject =
        planned.mode === 'rivals'
          ? createRivals(session, data, planned.checks[0]!)
          : new RequestSubject(session, data, planned)
      const isLoaded = await data.load()
      await sleep(settleMs)
      if (!isLoaded) await subject.release?.()
      return isLoaded ? subject : undefined
    }
    return [planned.name, create]
  }),
)

/** One request, with an observer for each of its steps. */
class RequestSubject implements Subject {
  readonly key: string
  readonly reads: Record<string, () => Promise<Occurrences>> = {}
  readonly findings: Record<string, string> = {}
  readonly #session: Session
  readonly #planned: PlannedSubject
  readonly #operation: PlannedOperation
  readonly #request: PreparedRequest
  readonly #observers = new Map<string, StepObserver>()
  readonly #readers = new Map<PlannedCheck, FreshReader>()
  #isSent = false
  #confirmedMs = Number.POSITIVE_INFINITY
  #answer: unknown

  constructor(session: Session, data: ProbeData, planned: PlannedSubject) {
    this.#session = session
    this.#planned = planned
    this.#operation = plan.operations.find(({ id }) => id === planned.operation)!
    this.#request = data.prepare(this.#operation)
    this.key = String(this.#request.args.request_id ?? 'for a file')
    for (const [{ verb, table }, [target]] of this.#request.targets) {
      // Rows can share a reference, so a unique index on one of them alone discards this row.
      for (const { name, type } of verb === 'add' ? findTable(table).columns : [])
        if (type === 'reference') data.addNeighbor(table!, target!.row!, [name])
    }
    for (const [index, check] of planned.checks.entries()) {
      const observer = this.#observe(findStep(check.step).step)
      if (check.reader) this.#readers.set(check, createFreshReader(session, data, observer, check))
      this.reads[index] = async () => {
        const [count, finding] = await this.#read(check, observer)
        if (finding) this.findings[index] = this.#describe(finding)
        return count
      }
    }
  }

  async write(): Promise<boolean> {
    for (const { device } of this.#listDevices()) device.requireReady()
    this.#isSent = true
    const length = this.#planned.mode === 'repeated' ? copies : 1
    const send = () => this.#session.send(this.#operation.name, this.#request.args)
    const confirmed = (await Promise.all(Array.from({ length }, send))).find(({ ok }) => ok)
    if (confirmed === undefined) return false
    this.#answer = confirmed.answer
    this.#confirmedMs = Math.min(this.#confirmedMs, performance.now())
    for (const reader of this.#readers.values()) reader.watch()
    return true
  }

  async release(): Promise<void> {
    for (const { device } of this.#listDevices()) device.close()
  }

  async findPartialEffects(): Promise<{ id: string; reason: string }[]> {
    const first = this.#operation.steps.find(
      ({ table, verb, isRead, caller }) =>
        table && !isRead && verb !== 'forEach' && caller === null,
    )
    const [count] = first ? await this.#observe(first).count() : []
    if (first === undefined || count === undefined) return []
    const { label } = findTable(first.table)
    const partial: { id: string; reason: string }[] = []
    for (const { promise: id, aspect, step } of this.#planned.checks) {
      if (aspect !== 'done' || step === first.id) continue
      const observer = this.#observers.get(step)!
      const counts = await observer.count()
      const add = (finding: string) => partial.push({ id, reason: this.#describe(finding) })
      if (count >= 1 && counts.some((other) => other < 1))
        add(`changed ${label}, but ${observer.describeMissing(counts)}`)
      // A file without a row only wastes space.
      if (count < 1 && counts.some((other) => other > 0) && observer.step.verb !== 'store')
        add(`never changed ${label}, but its step “${observer.step.label}” took effect`)
    }
    return partial
  }

  async #read(check: PlannedCheck, observer: StepObserver): Promise<[Occurrences, string?]> {
    const reader = this.#readers.get(check)
    if (!this.#isSent) {
      await reader?.fill()
      return [undefined]
    }
    if (reader) {
      const isEarly = performance.now() < this.#confirmedMs + check.withinMs
      const finding = await (isEarly ? reader.fill().then(() => undefined) : reader.check())
      return finding ? [0, finding] : [finding === null ? 1 : undefined]
    }
    if (check.aspect === 'served') {
      const [url] = readResult<string>(this.#answer, observer.step) ?? []
      return [url === undefined ? undefined : await download(url), 'returned a broken link']
    }
    const seconds = Number(((performance.now() - this.#confirmedMs) / 1000).toFixed(1))
    const counts = await observer.count()
    if (counts.length === 0) return [undefined]
    if (check.aspect === 'done') {
      const when = seconds > 0 ? ` ${seconds} s later,` : ''
      return [Math.min(...counts), `was confirmed, but${when} ${observer.describeMissing(counts)}`]
    }
    const most = Math.max(...counts)
    const isCopied = this.#planned.mode === 'repeated'
    const start = isCopied
      ? `arrived ${copies} times simultaneously, and`
      : 'must take effect once, but'
    return most < 1 ? [undefined] : [most, `${start} ${observer.describeRepetition(most)}`]
  }

  #describe(finding: string): string {
    return `The ${this.#operation.label} request ${this.key} ${finding}`
  }

  #observe(step: PlannedStep): StepObserver {
    const observer =
      this.#observers.get(step.id) ??
      new StepObserver(this.#session, step, this.#request.targets.get(step)!)
    this.#observers.set(step.id, observer)
    return observer
  }

  #listDevices(): StepObserver['devices'] {
    return [...this.#observers.values()].flatMap(({ devices }) => devices)
  }
}
