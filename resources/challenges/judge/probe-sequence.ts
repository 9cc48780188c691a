/**
 * Derives the probes of a trial from the promises of its `probedWrites`. Each probe is one user
 * action, and the probes take turns, so that every write meets at most one fault.
 */
import { stopWatching, watchEffects } from 'orrery:effects'
import { metric, sleep } from 'orrery'
import type { ChallengePromise } from '../../../app/design/challenge/challenge-types.ts'
import type { Effect } from '../../../app/model/protocol/effect-types.ts'
import { Probe, type SubjectFactory } from './probe.ts'
import { type Session, sleepUntil, type WorkloadSettings } from './session.ts'

interface Turn {
  readonly write: string
  /** The next turn starts when this resolves. `checks` collects the reads that are due later. */
  run(probe: Probe, session: Session, checks: Promise<unknown>[]): Promise<void>
}

/** `held` also exposes a response or an acknowledgment that does not wait for the effect. */
type CrashMode = 'abandoned' | 'held' | 'retried'

const holdMs = 150
const sequels: Readonly<Record<CrashMode, string>> = {
  abandoned: ', and the user did not retry',
  held: ', which a slow network had delayed',
  retried: '',
}
/** Background work is expected to start and finish within this time. */
const backgroundMs = 2500
/** No turn starts in this time before the ending, which belongs to the last writes. */
const closingMs = 5000
/** The load balancer sends consecutive requests to different instances. */
const readsPerRound = 4

function describeEffect({ sdkFunction, detail }: Effect): string {
  if (sdkFunction === 'commit') return 'a commit'
  // The providers of a learner's own design have no named methods.
  if (sdkFunction === 'call')
    return /^send\d*$/.test(detail) ? 'a call to the provider' : `a call to ${detail}`
  if (sdkFunction !== 'query') return `a message to ${detail}`
  const start = /\b(insert into|delete from|(?<!for )update) [\w."]+/i.exec(detail)
  return start ? `the statement "${start[0]}"` : 'a statement'
}

export class ProbeSequence {
  readonly #settings: WorkloadSettings
  readonly #subjects: Readonly<Record<string, SubjectFactory>>
  readonly #turns: Turn[]
  readonly #lastTurns: Turn[]
  #previous: Promise<unknown> = Promise.resolve()
  /** The effects of the idle system, such as polling, which belong to no write. */
  #idleEffects: readonly Effect[] = []

  constructor(settings: WorkloadSettings, subjects: Readonly<Record<string, SubjectFactory>>) {
    this.#settings = settings
    this.#subjects = subjects
    const { probedWrites: writes = [], faults, ending } = settings.trial
    this.#turns = writes.map((write) => this.#planStaleness(write))
    this.#lastTurns =
      ending === 'power-cut' ? writes.map((write, i) => this.#planPowerCut(write, i)) : []
    if (!faults?.includes('each-effect')) return
    this.#previous = this.#watchIdleSystem()
    this.#turns.unshift(...writes.map((write) => this.#planSurvey(write)))
    this.#turns.push(...writes.map((write) => this.#planDuplicates(write)))
  }

  /** Runs the next probe, if one remains. `n` counts the actions, starting at 1. */
  async act(session: Session, n: number): Promise<void> {
    const { endingMs, auditMs } = this.#settings.timeline
    const checks: Promise<unknown>[] = []
    const take = async (turn: Turn | undefined) => {
      const subject = turn && (await this.#subjects[turn.write]!(session))
      if (turn === undefined || subject === undefined) return undefined
      const probe = new Probe(session, subject)
      await turn.run(probe, session, checks)
      return { probe, write: turn.write }
    }
    const takeNext = async (previous: Promise<unknown>) => {
      await previous
      const turn = this.#turns.shift()
      if (turn === undefined || performance.now() < endingMs - closingMs) return take(turn)
      metric.count('omittedProbes')
      return undefined
    }
    const last = this.#lastTurns[n - 1]
    if (last) await sleepUntil(endingMs - 1800)
    const taken = last ? take(last) : takeNext(this.#previous)
    if (!last) this.#previous = taken.catch(() => {})
    const result = await taken
    if (result === undefined) return
    await Promise.all(checks)
    if (!last) await result.probe.subject.release?.()
    await sleepUntil(auditMs + n * 50)
    await result.probe.audit(this.#listPromises(result.write))
  }

  #listPromises(write: string): ChallengePromise[] {
    return this.#settings.promises.filter((promise) => promise.write === write)
  }

  /** The longest deadline comes last, so that its cache entries are as new as possible. */
  async #fillCaches(probe: Probe, write: string, reads: number): Promise<void> {
    for (const promise of this.#listPromises(write).sort((a, b) => a.withinMs - b.withinMs))
      await Promise.all(Array.from({ length: reads }, () => probe.read(promise)))
  }

  #readAtDeadlines(probe: Probe, write: string, reads: number): Promise<unknown> {
    const checks = this.#listPromises(write).map(async (promise) => {
      await sleep(promise.withinMs + 1)
      if (performance.now() >= this.#settings.timeline.endingMs) return
      await Promise.all(Array.from({ length: reads }, () => probe.read(promise)))
    })
    return Promise.all(checks)
  }

  #planStaleness(write: string): Turn {
    const run: Turn['run'] = async (probe, _session, checks) => {
      await this.#fillCaches(probe, write, readsPerRound)
      await probe.write()
      checks.push(this.#readAtDeadlines(probe, write, readsPerRound))
      await sleep(200)
    }
    return { write, run }
  }

  #planDuplicates(write: string): Turn {
    const run: Turn['run'] = async (probe, _session, checks) => {
      probe.circumstance = 'The user sent it twice at the same time, and then once more'
      await Promise.all([probe.write(), probe.write()])
      await probe.write()
      checks.push(this.#readAtDeadlines(probe, write, 1))
    }
    return { write, run }
  }

  #planPowerCut(write: string, index: number): Turn {
    const run: Turn['run'] = async (probe, session) => {
      await sleepUntil(this.#settings.timeline.endingMs - 60 - 30 * index)
      session.crashedAfterMs = performance.now()
      probe.circumstance = 'The user sent it just before the power cut'
      await probe.write()
    }
    return { write, run }
  }

  async #watchIdleSystem(): Promise<void> {
    this.#idleEffects = watchEffects().effects
    await sleep(1500)
    stopWatching()
  }

  /** Sends the write without a fault, and plans the crashes for the effects that it causes. */
  #planSurvey(write: string): Turn {
    const run: Turn['run'] = async (probe) => {
      const { effects } = watchEffects()
      await probe.write()
      const respondedMs = performance.now()
      await sleep(backgroundMs)
      stopWatching()
      for (const effect of effects) {
        if (this.#idleEffects.some(({ site }) => site === effect.site)) continue
        const isLate = effect.atMs > respondedMs
        const modes: CrashMode[] = isLate ? ['held', 'retried'] : ['abandoned', 'held', 'retried']
        this.#turns.push(...modes.map((mode) => this.#planCrash(write, effect, mode, isLate)))
      }
    }
    return { write, run }
  }

  #planCrash(write: string, effect: Effect, mode: CrashMode, isLate: boolean): Turn {
    const { recoveryMs: restartAfterMs, faultGapMs } = this.#settings
    const crash = { site: effect.site, holdMs: mode === 'held' ? holdMs : 0, restartAfterMs }
    const moment = mode === 'held' ? 'before it could send' : 'just after it had sent'
    const sequel = sequels[mode]
    const run: Turn['run'] = async (probe, session, checks) => {
      // The background work of earlier writes must end first, or the crash could hit it instead.
      if (isLate) await sleep(backgroundMs - faultGapMs)
      await this.#fillCaches(probe, write, 1)
      const startMs = performance.now()
      const watch = watchEffects(crash)
      session.hasCrashed = () => watch.crashedInstance !== null
      session.isSingleAttempt = mode === 'abandoned'
      await probe.write()
      session.isSingleAttempt = false
      checks.push(this.#readAtDeadlines(probe, write, 1))
      const untilMs = performance.now() + (isLate ? backgroundMs : 0)
      while (watch.crashedInstance === null && performance.now() < untilMs) await sleep(50)
      if (watch.crashedInstance !== null) {
        session.crashedAfterMs = startMs
        const crashed = `The instance ${watch.crashedInstance} crashed`
        probe.circumstance = `${crashed} ${moment} ${describeEffect(effect)}${sequel}`
        // The next crash could repair a transient result, for example by reconnecting a device.
        const transient = this.#listPromises(write).filter(({ isTransient }) => isTransient)
        await sleep(Math.max(faultGapMs, ...transient.map(({ withinMs }) => withinMs)))
      }
      stopWatching()
    }
    return { write, run }
  }
}
