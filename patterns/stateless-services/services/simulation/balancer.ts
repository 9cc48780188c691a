import { instances, metric, serve } from 'orrery'

// This service stands in for a load balancer such as NGINX.
const idempotentMethods = ['GET', 'HEAD', 'PUT', 'DELETE']
let cursor = 0

/** Returns the next instance in round-robin order that this request has not tried. */
function nextInstance(tried: string[]): string | undefined {
  const all = instances('shop')
  for (let step = 0; step < all.length; step++) {
    cursor = (cursor + 1) % all.length
    if (!tried.includes(all[cursor]!)) return all[cursor]
  }
  return undefined
}

// If the shop has set an `instance` cookie, the session is
// sticky. The client controls the value, so the load balancer
// uses it only to select one of the known instances.
function stickyInstance(request: Request): string | undefined {
  const cookies = request.headers.get('cookie')?.split(/;\s*/) ?? []
  return instances('shop').find((name) => cookies.includes(`instance=${encodeURIComponent(name)}`))
}

serve(async (request) => {
  const { method, headers } = request
  const { pathname, search } = new URL(request.url)
  const body = request.body ? await request.arrayBuffer() : undefined
  const tried: string[] = []
  let instance = stickyInstance(request) ?? nextInstance(tried)
  while (instance) {
    try {
      const signal = AbortSignal.timeout(600)
      const url = `http://${instance}:3000${pathname}${search}`
      const response = await fetch(url, { method, headers, body, signal, redirect: 'manual' })
      metric.count(instance)
      return response
    } catch {
      // The failed attempt might have taken effect, so only an
      // idempotent request can go to another instance.
      if (!idempotentMethods.includes(method)) break
      tried.push(instance)
      instance = nextInstance(tried)
    }
  }
  return Response.json({ error: 'Bad Gateway' }, { status: 502 })
})
