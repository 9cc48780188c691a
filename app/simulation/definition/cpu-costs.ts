/** Validates and evaluates the CPU costs that `lab.ts` declares for a service's handlers. */

import type { CpuCost, Knobs, ServiceSpec } from '../../model/sdk/orrery.d.ts'
import {
  getRouteOfCall,
  type HttpRequestMessage,
  httpHandlerMethod,
  isHttpCallName,
  isHttpRequest,
} from '../../model/trace/http-message-payloads.ts'
import { safeToString } from '../../model/trace/text/safe-to-string.ts'
import type { HandlerCpuCost } from '../engine/instances/instance.ts'
import { createHttpMessageView } from '../judging/checks/http-view.ts'
import { resetLabLoopBudget } from '../platform/loop-budget.ts'
import { matchesRoute } from '../platform/sdk/http-routes.ts'

const fallbackKey = '*'

const isDuration = (ms: unknown): ms is number =>
  typeof ms === 'number' && ms >= 0 && Number.isFinite(ms)

/** Returns an error message if a service's `cpuMs` is invalid, or null. */
export function findCpuCostProblem(service: string, { cpuMs = {} }: ServiceSpec): string | null {
  const subject = `The cpuMs of service '${service}'`
  if (cpuMs === null || typeof cpuMs !== 'object' || Array.isArray(cpuMs)) {
    return `${subject} must be an object, such as { rank: 20, 'GET /orders/:id': 2, '*': 1 }.`
  }
  for (const [key, cost] of Object.entries(cpuMs)) {
    if (typeof cost !== 'function' && !isDuration(cost)) {
      return `${subject} for '${key}' must be a finite, non-negative number or a function, but is ${safeToString(cost)}.`
    }
    const isRoute = key.startsWith('/') || isHttpCallName(key)
    if (isRoute && !/^[A-Z]+ \/[^\s?#]*$/.test(key)) {
      return `${subject} has the invalid route '${key}'. Use an HTTP method and a path, such as 'GET /orders/:id'.`
    }
  }
  return null
}

function matchesRequest(key: string, { method, path }: HttpRequestMessage): boolean {
  return key.startsWith(`${method} `) && matchesRoute(getRouteOfCall(key), path.split('?')[0]!)
}

/** Returns the function that computes a service's costs, or null if it declares none. */
export function createHandlerCpuCost(
  service: string,
  { cpuMs = {} }: ServiceSpec,
  knobs: Knobs,
): HandlerCpuCost | null {
  const costs = new Map<string, CpuCost>(Object.entries(cpuMs))
  if (costs.size === 0) return null
  const routes = [...costs.keys()].filter(isHttpCallName)
  const findKey = (name: string, request: HttpRequestMessage | null): string => {
    if (name !== httpHandlerMethod && costs.has(name)) return name
    const route = request && routes.find((key) => matchesRequest(key, request))
    return route ?? fallbackKey
  }
  return (name, payload) => {
    const request = isHttpRequest(payload) ? payload : null
    const key = findKey(name, request)
    const cost = costs.get(key) ?? 0
    if (typeof cost === 'number') return cost
    const subject = `The cpuMs function for '${key}' of service '${service}' in lab.ts`
    let ms: unknown
    resetLabLoopBudget()
    try {
      ms = cost(knobs, request === null ? payload : describeRequest(request))
    } catch (error) {
      const reason = safeToString((error as Error | null | undefined)?.message ?? error)
      throw new TypeError(`${subject} threw an error: ${reason}`)
    }
    if (isDuration(ms)) return ms
    throw new TypeError(
      `${subject} must return a finite, non-negative number, but returned ${safeToString(ms)}.`,
    )
  }
}

function describeRequest(request: HttpRequestMessage): object {
  return { method: request.method, path: request.path, ...createHttpMessageView(request) }
}
