/** Describes the requests for which a lab's checks were written, as the lab declares them. */

import { stringifyLosslessJson } from '../../analysis/formats/lossless-json.ts'
import type { CallView, Knobs, Load, RequestRules, SentRequest } from '../../model/sdk/orrery.d.ts'
import { getServiceOfInstance } from '../../model/trace/fault-target-names.ts'
import { type LabDefinition, resolveScenarioKnobs } from '../definition/lab-definition.ts'
import { resolveScenarioLoads } from '../definition/scenario-lists.ts'
import { resetLabLoopBudget } from '../platform/loop-budget.ts'

/** Lists the loads of every scenario. The one named `scenario` uses the run's parameters. */
export function listAllLoads(
  lab: LabDefinition,
  scenario: string,
  knobs: Knobs,
  seed: number,
): Load[] {
  return Object.entries(lab.spec.scenarios).flatMap(([id, spec]) => {
    const values = { ...resolveScenarioKnobs(lab, spec, {}), ...(id === scenario && knobs) }
    return resolveScenarioLoads(spec, values, seed)
  })
}

export interface DeclaredRequests {
  readonly loads: readonly Load[]
  readonly rules: RequestRules
  /** Further routes that the checks know, each with its service. */
  readonly liveRoutes: readonly string[]
  readonly knobs: Knobs
}

export class ExpectedRequests {
  readonly #declared: DeclaredRequests
  readonly #routes: ReadonlySet<string>

  constructor(declared: DeclaredRequests) {
    const ofLoads = declared.loads.map(({ to, method }) => `${getServiceOfInstance(to)} ${method}`)
    this.#declared = declared
    this.#routes = new Set([...ofLoads, ...declared.liveRoutes])
  }

  hasRoute({ service, method }: CallView): boolean {
    return this.#routes.has(`${service} ${method}`)
  }

  /** The response plays no part, because it comes from the code that the checks are testing. */
  isValid(call: CallView): boolean {
    if (!this.hasRoute(call)) return false
    const { isValid } = this.#declared.rules[call.method] ?? {}
    return isValid === undefined || Boolean(this.#apply(isValid, call))
  }

  /** Two requests with the same identity are repetitions of each other. */
  identify(call: CallView): string | undefined {
    const { identify = ({ path, body }: SentRequest) => [call.method, path, body] } =
      this.#declared.rules[call.method] ?? {}
    const identity = this.#apply(identify, call)
    return identity === undefined ? undefined : stringifyLosslessJson(identity)
  }

  /** A rule that throws has met a body which it does not expect. */
  #apply(rule: (request: SentRequest) => unknown, { http, payload }: CallView): unknown {
    const { knobs } = this.#declared
    resetLabLoopBudget()
    try {
      return http === undefined
        ? rule({ body: payload, path: '', headers: {}, knobs })
        : rule({ body: http.request.json, path: http.path, headers: http.request.headers, knobs })
    } catch {
      return undefined
    }
  }
}
