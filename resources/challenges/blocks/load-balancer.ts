// To use this block in a service:
//
//   import { loadBalancer } from './blocks/load-balancer.ts'
//
//   const callSearch = loadBalancer('search', 500)
//   handle('find', (query) => callSearch('find', query))

import { type CallError, call, instances } from 'orrery'

const ejectionMs = 1000

/**
 * Returns a function that calls the instance with the fewest
 * outstanding requests. An instance that did not respond is
 * avoided for one second. Failed calls are not retried.
 */
export function loadBalancer(service: string, timeoutMs: number) {
  const targets = instances(service).map((name) => ({ name, outstanding: 0, ejectedUntil: 0 }))
  const getLoad = ({ outstanding, ejectedUntil }: (typeof targets)[number]) =>
    outstanding + (ejectedUntil > performance.now() ? 1e6 : 0)

  return async <Out>(method: string, payload: unknown): Promise<Out> => {
    const target = targets.reduce((best, next) => (getLoad(next) < getLoad(best) ? next : best))
    target.outstanding++
    try {
      return await call<Out>(target.name, method, payload, { timeoutMs })
    } catch (error) {
      // An error from the handler shows that the instance is up.
      if ((error as CallError).code !== 'failed')
        target.ejectedUntil = performance.now() + ejectionMs
      throw error
    } finally {
      target.outstanding--
    }
  }
}
