/** Finds the keys of `cpuMs` that match no handler, because of a misspelling or a rename. */
import { findClosestName } from '../../model/lab/name-suggestions.ts'
import { containsName } from '../../model/lab/name-uses.ts'
import type { ReplacedName } from '../../model/lab/replaced-names.ts'
import type { RunWarning } from '../../model/protocol/run-types.ts'
import type { LabSpec } from '../../model/sdk/orrery.d.ts'
import { EventKind } from '../../model/trace/format.ts'
import { getRouteOfCall, isHttpCallName } from '../../model/trace/http-message-payloads.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { matchesRoute } from '../platform/sdk/http-routes.ts'

interface Cost {
  readonly service: string
  readonly key: string
}

function matchesName(key: string, name: string): boolean {
  if (!isHttpCallName(key) || !isHttpCallName(name)) return key === name
  if (key.split(' ')[0] !== name.split(' ')[0]) return false
  // The trace names a request after a route, which can be more or less specific than the key.
  const declared = getRouteOfCall(key)
  const observed = getRouteOfCall(name)
  return matchesRoute(declared, observed) || matchesRoute(observed, declared)
}

/**
 * A handler can exist only in a variant or in a solution, which the observed runs do not use, so a
 * key that their code contains as a string is not misspelled.
 */
function isSpelledInCode({ key }: Cost, files: Readonly<Record<string, string>>): boolean {
  const text = isHttpCallName(key) ? getRouteOfCall(key) : key
  return Object.entries(files).some(
    ([file, code]) =>
      (file.includes('/') || file === 'exercises.ts') &&
      ["'", '"', '`'].some((quote) => code.includes(quote + text + quote)),
  )
}

const listCosts = (services: LabSpec['services']): Cost[] =>
  Object.entries(services).flatMap(([service, { cpuMs = {} }]) =>
    Object.keys(cpuMs).flatMap((key) => (key === '*' ? [] : { service, key })),
  )

export class UnusedCpuCostFinder {
  /** The methods, routes, topics, and queues that each service has handled. */
  readonly #handled = new Map<string, Set<string>>()

  observe(trace: TraceReader): void {
    for (let row = 1; row <= trace.count; row++) {
      const kind = trace.kind(row)
      if (kind !== EventKind.receive && kind !== EventKind.deliver && kind !== EventKind.arrive)
        continue
      const lane = kind === EventKind.arrive ? trace.peer(row) : trace.instance(row)
      const { service } = trace.lane(lane)
      this.#handled.set(service, (this.#handled.get(service) ?? new Set()).add(trace.name(row)))
    }
  }

  listHandled(service: string): string[] {
    return [...(this.#handled.get(service) ?? [])]
  }

  isUnused({ service, key }: Cost): boolean {
    return !this.listHandled(service).some((name) => matchesName(key, name))
  }

  describe({ service, key }: Cost): string {
    const closest = findClosestName(key, this.listHandled(service))
    const advice = closest ? `Did you mean '${closest}'?` : 'Correct or remove it in lab.ts.'
    return `The cpuMs key '${key}' of service '${service}' matches no handler. ${advice}`
  }

  /** Returns a message for each key that neither the runs nor the lab's code use. */
  find(services: LabSpec['services'], files: Readonly<Record<string, string>>): string[] {
    return listCosts(services)
      .filter((cost) => this.isUnused(cost) && !isSpelledInCode(cost, files))
      .map((cost) => this.describe(cost))
  }
}

export interface CostedRun {
  readonly services: LabSpec['services']
  /** The files of the lab, and the user's code in a folder of any name. */
  readonly files: Readonly<Record<string, string>>
  readonly renames: readonly ReplacedName[]
  readonly trace: TraceReader
}

/** A scenario need not use every handler, so a key must also be renamed or misspelled. */
export function listCostWarnings({ services, files, renames, trace }: CostedRun): RunWarning[] {
  const costs = listCosts(services)
  const findRename = ({ key }: Cost) =>
    renames.find(({ kind, name }) => kind === 'name' && containsName(key, name))
  const suspects = costs.filter((cost) => findRename(cost) || !isSpelledInCode(cost, files))
  if (suspects.length === 0) return []
  const finder = new UnusedCpuCostFinder()
  finder.observe(trace)
  return suspects.flatMap((cost) => {
    const { service, key } = cost
    const hasCost = (name: string) =>
      costs.some((other) => other.service === service && matchesName(other.key, name))
    if (!finder.isUnused(cost) || finder.listHandled(service).every(hasCost)) return []
    const rename = findRename(cost)
    if (rename === undefined) {
      const line = (files['lab.ts'] ?? '').split('\n').findIndex((it) => containsName(it, key)) + 1
      return { message: finder.describe(cost), file: 'lab.ts', line, service }
    }
    const message =
      `The lab models the CPU time of \`${key}\` in ${service}, but nothing in this run has that ` +
      `name. \`${rename.newName}\` does not have that cost, so the run can be faster than the ` +
      `system that it models. To keep the cost, use the name \`${rename.name}\`.`
    return { message, file: rename.file, line: rename.line, service }
  })
}
