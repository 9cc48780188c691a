/**
 * Omits the checks that cannot judge an outside program. Its speed depends on the computer, its
 * bytes do not say which request caused them, and it records no state, logs, or metrics. A check
 * shows what it needs by its role and by what it reads. A lab can vouch for a check in `live.json`.
 */
import { getCheckId } from '../../../model/lab/check-ids.ts'
import type { OmittedCheck } from '../../../model/protocol/program-types.ts'
import type { Check, Run } from '../../../model/sdk/orrery.d.ts'
import { getServiceOfInstance } from '../../../model/trace/fault-target-names.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'

type Reason = OmittedCheck['reason']

const sdkEventKinds = ['state', 'log', 'work', 'sleep', 'timer']

function findDeclaredReason({ role, sql = '' }: Check): Reason | undefined {
  if (role === 'performance' || /\blatency/i.test(sql)) return 'speed'
  return /\b(request|parent)\b/i.test(sql) ? 'links' : undefined
}

/** Whether a row has no request because it follows from something that the program has sent. */
function isUnlinked(reader: TraceReader, event: number): boolean {
  for (let row = event; row > 0 && reader.request(row) === 0; row = reader.parent(row))
    if (reader.lane(reader.instance(row)).isProgram) return true
  return false
}

export class ProgramChecks {
  readonly omitted: OmittedCheck[] = []
  readonly #service: string
  readonly #approvedIds: readonly string[]

  constructor(service: string, approvedIds: readonly string[]) {
    this.#service = service
    this.#approvedIds = approvedIds
  }

  /** Returns null for a check that is omitted or does not apply. */
  evaluate<Result>(
    check: Check,
    reader: TraceReader,
    evaluate: (check: Check) => Result | null,
  ): Result | null {
    const id = getCheckId(check)
    if (this.#approvedIds.includes(id)) return evaluate(check)
    let reason = findDeclaredReason(check)
    const watch = (run: Run): Run =>
      this.#watch(run, reader, (found) => {
        reason ??= found
      })
    const { test, when } = check
    const watched = {
      ...check,
      test: (run: Run) => test(watch(run)),
      ...(when && { when: (run: Run) => when(watch(run)) }),
    }
    const result = reason === undefined ? evaluate(watched) : null
    if (reason === undefined) return result
    if (check.kind !== 'sometimes') this.omitted.push({ id, name: check.name, reason })
    return null
  }

  #watch(run: Run, reader: TraceReader, report: (reason: Reason) => void): Run {
    const handler: ProxyHandler<{ readonly event: number }> = {
      get(item, field) {
        if (field === 'latencyMs' || field === 'waitedMs') report('speed')
        if ((field === 'request' || field === 'parent') && isUnlinked(reader, item.event))
          report('links')
        const value = Reflect.get(item, field)
        return typeof value === 'function' ? value.bind(item) : value
      },
    }
    // A check can compare the items of two lists by identity.
    const proxies = new Map<object, object>()
    const watchItems = <Item extends { readonly event: number }>(items: readonly Item[]): Item[] =>
      items.map((item) => {
        if (!proxies.has(item)) proxies.set(item, new Proxy(item, handler))
        return proxies.get(item) as Item
      })
    return {
      ...run,
      calls: (...args) => watchItems(run.calls(...args)),
      requests: (...args) => watchItems(run.requests(...args)),
      published: (name) => watchItems(run.published(name)),
      deliveries: (name) => watchItems(run.deliveries(name)),
      events(kind) {
        if (sdkEventKinds.includes(kind)) report('internals')
        return watchItems(run.events(kind))
      },
      state: (instance, atMs) => {
        if (getServiceOfInstance(instance) === this.#service) report('internals')
        return run.state(instance, atMs)
      },
      metric: (name) => {
        report(name.startsWith(`${this.#service}.`) ? 'internals' : 'speed')
        return run.metric(name)
      },
    }
  }
}
