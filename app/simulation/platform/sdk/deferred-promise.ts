/**
 * Creates promises with one shared executor, because a closure per promise costs about 10% in
 * speed.
 */

type Settle = (value: unknown) => void
const noop: Settle = () => {}

/** The `resolve` and `reject` functions of the most recently created promise. */
export const latestPromiseResolvers = { resolve: noop, reject: noop }

const executor = (resolve: Settle, reject: Settle) => {
  latestPromiseResolvers.resolve = resolve
  latestPromiseResolvers.reject = reject
}

/** Creates a promise that is settled through {@link latestPromiseResolvers}. */
export const createDeferredPromise = (): Promise<unknown> => new Promise(executor)
