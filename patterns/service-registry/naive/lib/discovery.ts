import { call, knob, metric, sleep, state } from 'orrery'

const timeoutMs = 100

/** Returns the registered addresses, or an empty list if the lookup fails. */
function lookUp(service: string): Promise<string[]> {
  return call<string[]>('registry', 'lookup', { service }, { timeoutMs }).catch(() => [])
}

/** Caches the addresses of a service and returns a function that reads the cache. */
export async function discover(service: string): Promise<() => string[]> {
  let addresses: string[] = []

  async function refresh() {
    // The result of the latest lookup replaces the cache.
    addresses = await lookUp(service)
    state.cached = addresses.join(' ') || 'none'
    metric.gauge('cached', addresses.length)
  }

  async function refreshPeriodically() {
    while (true) {
      await sleep(addresses.length > 0 ? knob('renewMs') : 100)
      await refresh()
    }
  }

  await refresh()
  void refreshPeriodically()
  return () => addresses
}
