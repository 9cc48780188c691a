/** Fake timers do not propagate the context, so the probe depends only on the order of events. */
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks'
import { setTimeout as delay } from 'node:timers/promises'
import { catchCode, fail, wait } from './support.ts'

export async function probe() {
  const storage = new AsyncLocalStorage<string>()
  const read = () => storage.getStore() ?? 'none'
  const readIn = (schedule: (task: () => void) => unknown) =>
    new Promise((resolve) => schedule(() => resolve(read())))
  async function* generate() {
    await wait(1)
    yield read()
  }
  const follow = async () => {
    const seen: unknown[] = [read()]
    await wait(1)
    seen.push(read(), await delay(1).then(read), await fail().catch(read))
    seen.push(await readIn(setImmediate), await readIn(queueMicrotask))
    seen.push(await readIn(process.nextTick), await readIn((task) => setTimeout(task, 1)))
    try {
      await storage.run('inner', fail)
    } catch {
      seen.push(read())
    }
    for await (const value of generate()) seen.push(value, read())
    seen.push(storage.exit(read), await storage.run('inner', () => wait(1).then(read)), read())
    return seen.join()
  }
  async function* readForever(): AsyncGenerator<string> {
    for (;;) {
      try {
        yield read()
        await wait(1)
        yield read()
      } catch {
        yield `caught in ${read()}`
      }
    }
  }
  const stepThrough = async () => {
    const seen: unknown[] = []
    async function* delegate() {
      try {
        yield* generate()
        yield read()
      } finally {
        seen.push(`finally in ${read()}`)
      }
    }
    const [steps, outer, queued] = [readForever(), delegate(), readForever()]
    for (const id of 'abc') seen.push((await storage.run(id, () => steps.next())).value, read())
    seen.push((await storage.run('d', () => steps.throw(new Error('stop')))).value)
    for (const id of 'ef') seen.push((await storage.run(id, () => outer.next())).value)
    await storage.run('g', () => outer.return())
    // A step that waits for the previous one continues with the store of that step.
    const pending = [...'hij'].map((id) => storage.run(id, () => queued.next()))
    return [...seen, ...(await Promise.all(pending)).map(({ value }) => value)].join()
  }
  const bound = storage.run('bound', () => AsyncResource.bind(read))
  const resource = storage.run('resource', () => new AsyncResource('probe'))
  const snapshot = storage.run('snapshot', () => AsyncLocalStorage.snapshot())
  const tenant = new AsyncLocalStorage<string | undefined>({ defaultValue: 'none', name: 'tenant' })
  const useScopes = async (id: string) => {
    const seen: unknown[] = []
    try {
      using _scope = tenant.withScope(id)
      await wait(1)
      seen.push(tenant.getStore())
      await using _resource = {
        async [Symbol.asyncDispose]() {
          await wait(1)
          seen.push(tenant.getStore())
        },
      }
      await fail()
    } catch {
      seen.push(tenant.getStore())
    }
    const scope = tenant.withScope('manual')
    scope.dispose()
    return [
      ...seen,
      tenant.getStore(),
      tenant.run('once', () => [scope.dispose(), tenant.getStore()]),
    ]
  }
  return {
    options: [tenant.name, storage.name, tenant.getStore(), tenant.exit(() => tenant.getStore())],
    invalid: catchCode(() => new AsyncLocalStorage(null as never)),
    scopes: await Promise.all(['a', 'b'].map((id) => tenant.run('outer', useScopes, id))),
    concurrent: await Promise.all(['a', 'b'].map((id) => storage.run(id, follow))),
    generators: await stepThrough(),
    timeout: await new Promise((resolve) => {
      const signal = storage.run('creator', () => AbortSignal.timeout(1))
      signal.addEventListener('abort', () => resolve([read(), signal.aborted]))
    }),
    captured: [bound(), resource.runInAsyncScope(read), snapshot(read), read()],
    entered: await storage.run('outer', async () => {
      await wait(1)
      storage.enterWith('entered')
      await wait(1)
      return read()
    }),
  }
}
