/**
 * An async generator resumes with the `AsyncLocalStorage` store of the code that called `next`,
 * whereas an `await` restores the function's own store. Compiled code uses the same guards in both
 * cases, so the generator's methods tell the guards which case applies.
 */
import { type AsyncContext, asyncContext } from '../../engine/async-context.ts'

/** The generator whose method is on the stack, until its code reaches a guard. */
let resuming: object | null = null
const contextsByGenerator = new WeakMap<object, AsyncContext>()

/** Each guard calls this with the context of its function before it saves or restores it. */
export function adoptStoreIfResumed(context: AsyncContext): void {
  if (resuming === null) return
  contextsByGenerator.set(resuming, context)
  context.store = asyncContext.store
  resuming = null
}

function adoptStore(generator: object): void {
  const context = contextsByGenerator.get(generator)
  if (context !== undefined) context.store = asyncContext.store
}

export function installAsyncGeneratorMethods(): void {
  const prototype = Object.getPrototypeOf(async function* () {}).prototype
  for (const name of ['next', 'return', 'throw']) {
    const native = prototype[name] as (this: object, value: unknown) => unknown
    const { [name]: wrapped } = {
      [name](this: object, value: unknown): unknown {
        // No guard runs when `yield*` delegates, and `return` resumes in a later microtask.
        if (resuming !== null) adoptStore(resuming)
        if (name === 'return') adoptStore(this)
        resuming = this
        try {
          return native.call(this, value)
        } finally {
          resuming = null
        }
      },
    }
    Object.defineProperty(prototype, name, { value: wrapped })
  }
}
