import { readyStates } from './endpoint.ts'

interface ListenerTarget {
  addEventListener(type: string, listener: never): void
  removeEventListener(type: string, listener: never): void
}

/** Adds the constants, such as `OPEN`, and the handler properties, such as `onmessage`. */
export function addSocketMembers(socketClass: { prototype: ListenerTarget }): void {
  Object.assign(socketClass, readyStates)
  Object.assign(socketClass.prototype, readyStates)
  for (const type of ['open', 'message', 'error', 'close']) {
    const handlers = new WeakMap<object, never>()
    Object.defineProperty(socketClass.prototype, `on${type}`, {
      get(this: ListenerTarget): unknown {
        return handlers.get(this) ?? null
      },
      set(this: ListenerTarget, handler: never): void {
        if (handlers.has(this)) this.removeEventListener(type, handlers.get(this)!)
        handlers.delete(this)
        if (typeof handler !== 'function') return
        handlers.set(this, handler)
        this.addEventListener(type, handler)
      },
    })
  }
}
