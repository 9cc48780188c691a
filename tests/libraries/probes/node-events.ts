import * as events from 'node:events'
import EventEmitter, { EventEmitter as NamedEmitter, once } from 'node:events'
import { catchCode, settle } from './support.ts'

class Orders extends EventEmitter {}

export async function probe() {
  const orders = new Orders()
  const calls: string[] = []
  const listener = (id: number) => calls.push(`on ${id}`)
  orders.on('placed', listener)
  orders.once('placed', (id) => calls.push(`once ${id}`))
  orders.prependListener('placed', (id) => calls.push(`first ${id}`))
  const next = once(orders, 'placed')
  orders.emit('placed', 1, 'lamp')
  orders.off('placed', listener)
  const hadListeners = [orders.emit('placed', 2), orders.emit('shipped')]
  const failed = settle(once(orders, 'shipped'))
  orders.emit('error', new Error('lost'))
  const [controller, aborts] = [new AbortController(), [] as unknown[]]
  const listen = (name: string) =>
    events.addAbortListener(controller.signal, ({ type, target }) =>
      aborts.push([name, type, target === controller.signal]),
    )
  listen('early')
  listen('removed')[Symbol.dispose]()
  controller.abort()
  listen('late')
  listen('late and removed')[Symbol.dispose]()
  aborts.push('synchronous')
  await null
  return {
    aborts,
    calls,
    hadListeners,
    awaited: [await next, await failed],
    remaining: [orders.eventNames(), orders.listenerCount('placed')],
    unhandled: catchCode(() => orders.emit('error', new RangeError('unhandled'))),
    isSameClass: [NamedEmitter, events.default, events.EventEmitter].map((c) => c === EventEmitter),
  }
}
