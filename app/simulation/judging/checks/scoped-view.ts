import type { CallView, Run } from '../../../model/sdk/orrery.d.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import type { CheckScope } from './check-scope.ts'

/** Returns a view without the calls, messages, and events that a scope hides. */
export function createScopedView(run: Run, reader: TraceReader, scope: CheckScope): Run {
  const lists = new Map<string, readonly unknown[]>()
  function select<Item extends { event: number }>(
    key: string,
    read: () => readonly Item[],
  ): Item[] {
    // The requests after the end of a truncated trace have no rows.
    const isShown = ({ event }: Item) => event > reader.count || !scope.isHidden(event)
    if (!lists.has(key)) lists.set(key, read().filter(isShown))
    return lists.get(key)!.slice() as Item[]
  }
  function listRequests(method?: string): CallView[] {
    const extra = [...scope.extraRequests].flatMap((row) =>
      run.calls(reader.lane(reader.peer(row)).service, method).filter(({ event }) => event === row),
    )
    return [...run.requests(method), ...extra].sort((a, b) => a.event - b.event)
  }
  const requests: Run['requests'] = (method) =>
    select(`requests ${method}`, () => listRequests(method))
  return {
    ...run,
    requests,
    calls: (service, method) =>
      service === undefined
        ? requests()
        : select(`calls ${service} ${method}`, () => run.calls(service, method)),
    published: (name) => select(`published ${name}`, () => run.published(name)),
    deliveries: (name) => select(`deliveries ${name}`, () => run.deliveries(name)),
    events: (kind) => select(`events ${kind}`, () => run.events(kind)),
  }
}
