/** Sends the sequences of requests in which a cache is most likely to exceed a staleness limit. */
import { call, sleep } from 'orrery'
import type { ChallengeTrial } from '../../../app/design/challenge/challenge-types.ts'
import { Probe, type SubjectFactory } from './probe.ts'
import { type Session, sleepUntil, type WorkloadSettings } from './session.ts'

type Plan = NonNullable<ChallengeTrial['stalenessProbes']>[number]

/** These leads cover the time in which a request reaches its database and returns. */
const leadsMs = [10, 18, 30]
/** The load balancer sends consecutive requests to different instances. */
const readsPerRound = 4
/** The shares of the limit after which an outer cache is filled from an inner one. */
const refillShares = [0.3, 0.45, 0.6, 0.75, 0.9]
/** The sequences start this far apart, so that they do not cause a spike of traffic. */
const spacingMs = 100
/** A read reaches its cache within this time. */
const refillMarginMs = 30

/** Returns the longest TTL below the limit that a read leaves in a shared cache, or 0. */
async function observeTtlMs(
  caches: readonly string[],
  read: () => Promise<unknown>,
  limitMs: number,
): Promise<number> {
  const ask = <Reply>(cache: string, command: string, argument: string, fallback: Reply) =>
    call<Reply>(cache, command, [argument], { timeoutMs: 100 }).catch(() => fallback)
  const listKeys = () => Promise.all(caches.map((cache) => ask<string[]>(cache, 'KEYS', '*', [])))
  const before = await listKeys()
  await read()
  const ttls = (await listKeys()).flatMap((keys, i) =>
    keys
      .filter((key) => !before[i]!.includes(key))
      .slice(0, 8)
      .map((key) => ask(caches[i]!, 'PTTL', key, 0)),
  )
  return Math.max(0, ...(await Promise.all(ttls)).filter((ttlMs) => ttlMs < limitMs))
}

/** `faultMs` is the start of a fault, if the trial has any. */
export async function probeStaleness(
  session: Session,
  { trial, promises, caches }: WorkloadSettings,
  plan: Plan,
  createSubject: SubjectFactory,
  faultMs: number,
): Promise<unknown> {
  const promise = promises.find(({ id, write }) => id === plan.promise && write === plan.write)!
  const limitMs = promise.withinMs
  const written: Probe[] = []
  const releaseAll = () => Promise.all(written.map(({ subject }) => subject.release?.()))
  const readAll = (probe: Probe) =>
    Promise.all(Array.from({ length: readsPerRound }, () => probe.read(promise)))
  const check = async (prepare: (probe: Probe) => Promise<unknown>, refillShare?: number) => {
    const subject = await createSubject(session)
    if (subject === undefined) return
    const probe = new Probe(session, subject)
    await prepare(probe)
    await probe.write()
    written.push(probe)
    const readAfter = (ms: number) => sleep(ms).then(() => readAll(probe))
    await Promise.all([
      refillShare !== undefined && readAfter(refillShare * limitMs),
      readAfter(limitMs + 1),
    ])
  }
  const checkAimedRefill = async (chooseDelayMs: (ttlMs: number) => number, index: number) => {
    const offsetMs = (index + 0.5) * 3 * spacingMs
    await sleep(offsetMs)
    let refill: Promise<unknown> | undefined
    await check(async (probe) => {
      await sleepUntil(faultMs + offsetMs)
      const ttlMs = await observeTtlMs(caches, () => probe.read(promise), limitMs)
      if (ttlMs > refillMarginMs) refill = sleep(chooseDelayMs(ttlMs)).then(() => readAll(probe))
    })
    await refill
  }
  if (trial.faults === undefined || plan.ignoresFaults) {
    // A small excess shows only if the outer cache is filled at the right moment. The TTL of a
    // shared cache determines that moment, whether it is the inner cache or the outer one.
    const aims = [
      (ttlMs: number) => ttlMs - refillMarginMs,
      (ttlMs: number) => limitMs - ttlMs + 2 * refillMarginMs,
    ]
    await Promise.all([
      // The caches are filled just before the write, so a TTL above the limit shows.
      check((probe) => sleepUntil(faultMs).then(() => readAll(probe))),
      // One read fills a shared cache. The other instances copy its old value later, so the TTLs of
      // stacked caches add up.
      ...refillShares.map(async (share, i) => {
        const offsetMs = (i + 1) * spacingMs
        await sleep(offsetMs)
        await check(
          (probe) => sleepUntil(faultMs + offsetMs).then(() => probe.read(promise)),
          share,
        )
      }),
      ...(caches.length > 0 ? aims.map(checkAimedRefill) : []),
    ])
    return releaseAll()
  }
  const fills: Promise<unknown>[] = []
  const checks = leadsMs.flatMap((leadMs) => [
    // The fault delays a fill, which then stores the old value after the invalidation.
    check(async (probe) => {
      await sleepUntil(faultMs - leadMs)
      fills.push(plan.fillsOnAllInstances ? readAll(probe) : probe.read(promise))
      await sleepUntil(faultMs + leadMs)
    }),
    // The fault occurs between a commit and its invalidation.
    check((probe) => readAll(probe).then(() => sleepUntil(faultMs - leadMs))),
  ])
  await Promise.all(checks)
  await Promise.all(fills)
  return releaseAll()
}
