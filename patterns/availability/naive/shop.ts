import { call, handle, instances, knob } from 'orrery'
import { recordOutcome } from './lib/slo.ts'

const servers = instances('server')
const timeoutMs = knob('timeoutMs')
let nextServer = 0

// Requests go to the servers in round-robin order. If the
// call fails, the request fails.
async function renderOnAnyServer(show: number) {
  const server = servers[nextServer]!
  nextServer = (nextServer + 1) % servers.length
  return await call(server, 'make', { show, part: 'all' }, { timeoutMs })
}

const parts = ['seats', 'offers', 'reviews', 'weather']

// Each server provides a different part, so the page fails
// if any one of the calls fails.
async function renderFromParts(show: number) {
  const entries = servers.map(async (server, index) => {
    const part = parts[index]!
    return [part, await call(server, 'make', { show, part }, { timeoutMs })]
  })
  return Object.fromEntries(await Promise.all(entries))
}

const render = knob<string>('serversNeeded') === 'both' ? renderFromParts : renderOnAnyServer

handle('open', async (request: { show: number }) => {
  // An invalid request does not count against the SLO.
  if (!Number.isInteger(request?.show)) throw new Error('The show must be an integer.')
  try {
    const page = await render(request.show)
    recordOutcome(true)
    return page
  } catch (error) {
    recordOutcome(false)
    throw error
  }
})
