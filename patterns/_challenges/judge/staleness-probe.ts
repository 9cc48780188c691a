/** Sends the sequences of requests in which a cache is most likely to exceed a staleness limit. */
import { sleep } from 'orrery'

/** The challenge's invariants judge the responses, so these functions only send requests. */
export interface StalenessProbe<Item> {
  readonly limitMs: number
  /** Returns an item that has not been read recently, or undefined if it could not be created. */
  create(): Promise<Item | undefined>
  /** Sends a read that can be cached. */
  read(item: Item): Promise<unknown>
  /** Changes what the read returns, and resolves when the limit starts to count. */
  write(item: Item): Promise<unknown>
}

/** These leads cover the time in which a request reaches its database and returns. */
const leadsMs = [10, 18, 30]
/** The load balancer sends consecutive requests to different instances. */
const readsPerRound = 4

const sleepUntil = (atMs: number) => sleep(Math.max(0, atMs - performance.now()))

/** `faultMs` is the start of a fault, if `hasFault` is true. */
export function probeStaleness<Item>(
  probe: StalenessProbe<Item>,
  faultMs: number,
  hasFault: boolean,
): Promise<unknown> {
  const readAll = (item: Item) =>
    Promise.all(Array.from({ length: readsPerRound }, () => probe.read(item)))
  const check = async (prepare: (item: Item) => Promise<unknown>) => {
    const item = await probe.create()
    if (item === undefined) return
    await prepare(item)
    await probe.write(item)
    await sleep(probe.limitMs + 1)
    await readAll(item)
  }
  // The caches are filled just before the write, so a TTL above the limit shows.
  if (!hasFault) return check((item) => sleepUntil(faultMs).then(() => readAll(item)))
  const fills: Promise<unknown>[] = []
  const checks = leadsMs.flatMap((leadMs) => [
    // The fault delays a fill, which then stores the old value after the invalidation.
    check(async (item) => {
      await sleepUntil(faultMs - leadMs)
      fills.push(probe.read(item))
      await sleepUntil(faultMs + leadMs)
    }),
    // The fault occurs between a commit and its invalidation.
    check((item) => readAll(item).then(() => sleepUntil(faultMs - leadMs))),
  ])
  return Promise.all(checks).then(() => Promise.all(fills))
}
