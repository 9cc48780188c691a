/** Promises with one executor for all: a closure each costs a tenth of the speed. */

type Settle = (given: unknown) => void
const nothing: Settle = () => {}

/** What settles the promise that was made last. */
export const latest = { resolve: nothing, reject: nothing }

const executor = (resolve: Settle, reject: Settle) => {
  latest.resolve = resolve
  latest.reject = reject
}

/** A new promise, which {@link latest} settles. */
export const promise = (): Promise<unknown> => new Promise(executor)
