/** Fake timers do not control this module, so the probe depends only on the order of events. */
import { scheduler, setImmediate, setTimeout } from 'node:timers/promises'

const describeError = ({ name, code, message, cause }: Error & { code: string }) => [
  ...[name, code, message],
  String(cause),
]

export async function probe() {
  const order: string[] = []
  await Promise.all([
    setImmediate('first').then((value) => order.push(value)),
    setImmediate('second').then((value) => order.push(value)),
    Promise.resolve().then(() => order.push('microtask')),
  ])
  const controller = new AbortController()
  const { signal } = controller
  const completed = await setTimeout(1, 'completed', { signal })
  const pending = [setTimeout(3_600_000, 'late', { signal }), setImmediate('late', { signal })]
  controller.abort('shutdown')
  pending.push(setTimeout(1, 'late', { signal }))
  return {
    order,
    completed,
    aborted: await Promise.all(pending.map((promise) => promise.catch(describeError))),
    defaults: [await setTimeout(), await scheduler.wait(1), await scheduler.yield()],
    invalid: await setTimeout(1, 1, { signal: 1 as never }).catch((error) => error.code),
  }
}
