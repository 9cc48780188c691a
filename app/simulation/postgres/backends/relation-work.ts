import type { RelationCounters } from '../wire/cluster-interface.ts'

const noCounters: readonly RelationCounters[] = []

/** Adds up the work of one backend on tables and indexes. */
export class RelationWorkMeter {
  /** The counters of the open transaction after the last request. */
  #previous = noCounters
  #work = new Map<number, RelationCounters>()

  /** Records the counters after a request. They start again when the backend becomes idle. */
  add(counters: readonly RelationCounters[], isIdle: boolean): void {
    for (const now of counters) {
      const before = this.#previous.find(({ id }) => id === now.id)
      const sum = this.#work.get(now.id)
      // TRUNCATE resets some counters, so a difference is never allowed to be negative.
      const total = (name: keyof RelationCounters): number =>
        (sum?.[name] ?? 0) + Math.max(0, now[name] - (before?.[name] ?? 0))
      this.#work.set(now.id, {
        id: now.id,
        accesses: total('accesses'),
        examined: total('examined'),
        inserted: total('inserted'),
        changed: total('changed'),
      })
    }
    this.#previous = isIdle ? noCounters : counters
  }

  /** Returns the relations that were accessed since the previous call, ordered by OID. */
  take(): readonly RelationCounters[] {
    if (this.#work.size === 0) return noCounters
    const work = [...this.#work.values()].filter(({ accesses }) => accesses > 0)
    this.#work = new Map()
    return work.sort((a, b) => a.id - b.id)
  }
}
