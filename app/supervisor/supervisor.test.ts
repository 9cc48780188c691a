import { describe, expect, test, vi } from 'vitest'
import type { Command, Report } from '../protocol/messages.ts'
import type { Done, Progress, RunPosition, RunSpec } from '../protocol/run.ts'
import type { Clock, Exit, LabProcess } from './ports.ts'
import { onlyProblem } from './sql-queries.ts'
import { createSupervisor, type SupervisorOptions } from './supervisor.ts'

/** Virtual time: tasks run in order when the test says that time passes. */
class FakeClock implements Clock {
  #nowMs = 0
  #tasks: { atMs: number; task: () => void }[] = []

  now(): number {
    return this.#nowMs
  }
  after(ms: number, task: () => void): () => void {
    const entry = { atMs: this.#nowMs + ms, task }
    this.#tasks.push(entry)
    return () => {
      this.#tasks = this.#tasks.filter((other) => other !== entry)
    }
  }
  pass(ms: number): void {
    const untilMs = this.#nowMs + ms
    for (;;) {
      const due = this.#tasks.filter((entry) => entry.atMs <= untilMs)
      if (due.length === 0) break
      const first = due.reduce((a, b) => (b.atMs < a.atMs ? b : a))
      this.#tasks = this.#tasks.filter((entry) => entry !== first)
      this.#nowMs = Math.max(this.#nowMs, first.atMs)
      first.task()
    }
    this.#nowMs = untilMs
  }
  /** The computer sleeps: time goes on, nothing runs until it wakes. */
  sleep(ms: number): void {
    this.#nowMs += ms
  }
}

class FakeProcess implements LabProcess {
  readonly sent: Command[] = []
  killed = false
  report: (report: Report) => void = () => {}
  exit: (exit: Exit) => void = () => {}

  send(command: Command): void {
    this.sent.push(command)
  }
  onReport(listener: (report: Report) => void): void {
    this.report = listener
  }
  onExit(listener: (exit: Exit) => void): void {
    this.exit = listener
  }
  kill(): void {
    this.killed = true
  }
}

const spec: RunSpec = {
  lab: { id: 'outbox', files: {} },
  variant: 'pattern',
  scenario: 'steady',
  seed: 7,
  knobs: { rate: 20 },
}

function setUp(options: Partial<SupervisorOptions> = {}) {
  const clock = new FakeClock()
  const processes: FakeProcess[] = []
  const fork = () => {
    processes.push(new FakeProcess())
    return processes.at(-1)!
  }
  const supervisor = createSupervisor({ fork, clock, ...options })
  return { clock, processes, supervisor }
}

const position = (run: number, events: number): RunPosition => ({
  run,
  events,
  row: events * 2,
  virtualMs: events / 2,
  instance: 'order#2',
  handler: 'placeOrder',
  line: 31,
})
const alive = (run: number, events: number, memoryMb = 100): Report => ({
  type: 'alive',
  memoryMb,
  at: position(run, events),
})
const progress = (run: number, phase: Progress['phase']): Report => {
  return { type: 'progress', run, phase, virtualMs: 0, endMs: 1, events: 0 }
}
function done(run: number, overrides: Partial<Done['result']> = {}): Done {
  const result: Done['result'] = {
    lab: 'outbox',
    variant: 'pattern',
    scenario: 'steady',
    seed: 7,
    host: 'simulation',
    knobs: {},
    fingerprint: 'f00d',
    virtualMs: 1_000,
    wallMs: 20,
    events: 99,
    truncated: false,
    checks: [],
    metrics: {},
    tables: {},
    error: null,
    uncaught: [],
    idleFaults: [],
    remarks: [],
    ...overrides,
  }
  return { type: 'done', run, result, series: [], shapes: [], changes: [] }
}

/**
 * Heartbeats every 50 ms with the same event, for a while; `share` of that time the process has a
 * processor to itself.
 */
function stuck(
  clock: FakeClock,
  process: FakeProcess,
  run: number,
  forMs: number,
  share = 1,
): void {
  for (let passedMs = 0; passedMs < forMs; passedMs += 50) {
    if (process.killed) return
    clock.pass(50)
    const cpuMs = clock.now() * share
    process.report({ ...alive(run, 1_204), cpuMs } as Report)
  }
}

describe('supervisor: giving work', () => {
  test('sends the run once the process is ready, and passes its reports on', async () => {
    const { clock, processes, supervisor } = setUp()
    const heard: string[] = []
    const work = supervisor.run(spec, (report) => heard.push(report.type))
    expect(processes[0]!.sent).toEqual([])
    processes[0]!.report({ type: 'ready' })
    expect(processes[0]!.sent).toEqual([{ type: 'run', run: work.id, spec }])
    clock.pass(50)
    processes[0]!.report(alive(work.id, 3))
    processes[0]!.report(done(work.id))
    expect((await work.done).result.fingerprint).toBe('f00d')
    expect(heard).toEqual(['alive', 'done'])
  })

  test('the next run gets the warm process, also after an error; a run beside it the spare', () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const first = supervisor.run(spec)
    clock.pass(3_000)
    expect(processes).toHaveLength(2)
    processes[1]!.report({ type: 'ready' })
    const error = { code: 'uncaught', message: 'TypeError: total is not a function' } as const
    processes[0]!.report(done(first.id, { error }))
    supervisor.run(spec)
    expect(processes[0]!.sent).toHaveLength(2)
    supervisor.run(spec)
    expect(processes[1]!.sent).toHaveLength(1)
  })

  test('no spare starts beside a first run; beside later ones it does', () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const first = supervisor.run(spec)
    clock.pass(2_000)
    processes[0]!.report(done(first.id))
    clock.pass(2_000)
    expect(processes).toHaveLength(1)
    supervisor.run(spec)
    clock.pass(200)
    expect(processes).toHaveLength(2)
  })

  test('a process that grew large or ended badly is not used again, and the last one stays for questions', () => {
    const { processes, supervisor } = setUp({ spares: 0 })
    const first = supervisor.run(spec)
    processes[0]!.report({ type: 'ready' })
    processes[0]!.report(alive(first.id, 1, 901))
    processes[0]!.report(done(first.id))
    expect(processes[0]!.killed).toBe(false)
    const second = supervisor.run(spec)
    expect(processes[0]!.sent).toHaveLength(1)
    processes[1]!.report({ type: 'ready' })
    processes[1]!.report(
      done(second.id, { error: { code: 'database', message: 'The backend is gone.' } }),
    )
    expect(processes.map(({ killed }) => killed)).toEqual([true, false])
  })

  test('a question goes to the process that made the run, also while that has other work', async () => {
    const { processes, supervisor } = setUp({ spares: 0 })
    const first = supervisor.run(spec)
    processes[0]!.report({ type: 'ready' })
    processes[0]!.report(done(first.id))
    const second = supervisor.run(spec)
    const question = { service: 'order', at: 3, sql: 'select 1', rows: 10 }
    const asked = supervisor.query(first.id, spec, question)
    const { run } = processes[0]!.sent.at(-1)!
    expect(processes[0]!.sent.at(-1)).toEqual({ type: 'query', run, of: first.id, question })
    const answer = { ...onlyProblem('', 3), tag: 'SELECT 1', problem: null }
    processes[0]!.report({ type: 'answered', run, answer })
    expect(await asked).toEqual(answer)
    processes[0]!.report(done(second.id))
    await second.done
  })

  test('a run whose process is gone is made again to be asked', async () => {
    const { processes, supervisor } = setUp({ spares: 0 })
    const first = supervisor.run(spec)
    processes[0]!.report({ type: 'ready' })
    processes[0]!.report(done(first.id))
    const asked = supervisor.query(first.id, spec, { service: null, at: 3, sql: '', rows: 1 })
    processes[0]!.exit({ code: null, signal: 'SIGKILL', said: '' })
    await Promise.resolve()
    processes[1]!.report({ type: 'ready' })
    const [again] = processes[1]!.sent
    expect(again).toMatchObject({ type: 'run', spec })
    processes[1]!.report(done(again!.run))
    await vi.waitFor(() => expect(processes[1]!.sent).toHaveLength(2))
    const query = processes[1]!.sent[1]!
    expect(query).toMatchObject({ type: 'query', of: again!.run })
    processes[1]!.report({ type: 'answered', run: query.run, answer: onlyProblem('as it is') })
    expect((await asked).problem?.message).toBe('as it is')
  })

  test('a run that is lost over its question each time is said to be', async () => {
    const { processes, supervisor } = setUp({ spares: 0 })
    const asked = supervisor.query(77, spec, { service: null, at: null, sql: '', rows: 1 })
    for (let i = 0; i < 2; i++) {
      await vi.waitFor(() => expect(processes).toHaveLength(i + 1))
      processes[i]!.report({ type: 'ready' })
      processes[i]!.report(done(processes[i]!.sent[0]!.run))
      await vi.waitFor(() => expect(processes[i]!.sent).toHaveLength(2))
      processes[i]!.exit({ code: 134, signal: null, said: '' })
    }
    expect((await asked).problem?.message).toMatch(/its process was lost each time/)
  })

  test('with no spares wanted nothing is started before there is work', () => {
    const { clock, processes, supervisor } = setUp({ spares: 0 })
    clock.pass(10_000)
    expect(processes).toHaveLength(0)
    supervisor.run(spec)
    clock.pass(1_000)
    expect(processes).toHaveLength(1)
  })

  test('reports of other work are nobody’s', () => {
    const { processes, supervisor } = setUp()
    const heard: Report[] = []
    processes[0]!.report({ type: 'ready' })
    const work = supervisor.run(spec, (report) => heard.push(report))
    processes[0]!.report(done(work.id + 1))
    processes[0]!.report(alive(work.id + 1, 5))
    expect(heard).toEqual([])
  })
})

describe('supervisor: taking work away', () => {
  test('a hang: 30 s of work without an event end the process and name the code', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const work = supervisor.run(spec)
    clock.pass(1_000)
    processes[0]!.report(alive(work.id, 1_203))
    stuck(clock, processes[0]!, work.id, 40_000)
    // 1,000 + 50 until the last event, 30,000 without one, at most one tick until it is seen.
    expect(clock.now()).toBeLessThanOrEqual(1_000 + 50 + 30_000 + 100)
    const { result } = await work.done
    expect(result).toMatchObject({
      events: 2_408,
      virtualMs: 602,
      truncated: true,
      seed: 7,
      knobs: { rate: 20 },
    })
    expect(result.error).toEqual({
      code: 'hang',
      message:
        'The run hung in handler "placeOrder" of order#2 (order.ts:31) after event 2,408 at ' +
        '602 ms: after 30 s of processor time it had not come to an end, and was stopped. Look ' +
        'for a loop, a query or a regular expression without an end.',
      file: 'order.ts',
      line: 31,
      service: 'order',
      handler: 'placeOrder',
      event: 2_408,
    })
  })

  test('a busy computer: code that gets a twentieth of a processor is slow, not endless', () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const heard: number[] = []
    const work = supervisor.run(spec, (report) => {
      if (report.type === 'alive') heard.push(report.stillMs!)
    })
    processes[0]!.report(alive(work.id, 1_204))
    // Ten seconds of work in two hundred; a wait without any work would count as much as 25.
    stuck(clock, processes[0]!, work.id, 200_000, 1 / 20)
    expect(processes[0]!.killed).toBe(false)
    expect(heard.at(-1)).toBe(200_000 / 8)
  })

  test('a run may last hours on a busy computer; it ends with what it has after its work', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const work = supervisor.run({ ...spec, limits: { cpuMs: 3_000 } })
    let events = 0
    const go = (forMs: number, share: number) => {
      for (const untilMs = clock.now() + forMs; clock.now() < untilMs; ) {
        const cpuMs = clock.now() * share
        clock.pass(50)
        processes[0]!.report({ ...alive(work.id, ++events), cpuMs } as Report)
      }
    }
    go(20_000, 1 / 8)
    expect(processes[0]!.sent).toHaveLength(1)
    go(5_000, 1 / 8)
    expect(processes[0]!.sent.at(-1)).toEqual({ type: 'stop', run: work.id })
    processes[0]!.report(done(work.id, { truncated: true }))
    const { error, fingerprint } = (await work.done).result
    expect(fingerprint).toBe('f00d')
    expect(error?.code).toBe('limit')
    expect(error?.message).toMatch(/^The run used more than 3 s of processor time and was stopped/)
  })

  test('what hangs outside a service is told by its name', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const { id, done: ended } = supervisor.run(spec)
    processes[0]!.report(alive(id, 1_204))
    const doing = { what: 'the check “no order is lost”', file: 'checks.ts' }
    processes[0]!.report({ ...progress(id, 'checking'), doing } as Report)
    stuck(clock, processes[0]!, id, 29_000)
    // The next one has its own time.
    processes[0]!.report({ ...progress(id, 'checking'), doing } as Report)
    stuck(clock, processes[0]!, id, 29_000)
    expect(processes[0]!.killed).toBe(false)
    stuck(clock, processes[0]!, id, 2_000)
    expect((await ended).result.error).toEqual({
      code: 'hang',
      message:
        'The run hung in the check “no order is lost”: after 30 s of processor time it had not ' +
        'come to an end, and was stopped.',
      file: 'checks.ts',
    })
  })

  test('silence: a process whose main thread says nothing for 30 s is ended', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const work = supervisor.run(spec)
    processes[0]!.report(alive(work.id, 8))
    clock.pass(29_900)
    expect(processes[0]!.killed).toBe(false)
    clock.pass(200)
    expect(processes[0]!.killed).toBe(true)
    expect((await work.done).result.error?.code).toBe('died')
  })

  test('a computer that slept for an hour accuses nobody', () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const work = supervisor.run(spec)
    processes[0]!.report(alive(work.id, 8))
    clock.sleep(3_600_000)
    clock.pass(1)
    expect(processes[0]!.killed).toBe(false)
  })

  test('memory over the limit ends the process at the heartbeat that says so', async () => {
    const { processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const work = supervisor.run({ ...spec, limits: { memoryMb: 400 } })
    // What Postgres needs is not the run's: 300 MB are there when its code begins.
    processes[0]!.report(alive(work.id, 0, 100))
    processes[0]!.report(alive(work.id, 0, 280))
    processes[0]!.report(progress(work.id, 'running'))
    processes[0]!.report(alive(work.id, 1, 300))
    processes[0]!.report(alive(work.id, 8, 700))
    expect(processes[0]!.killed).toBe(false)
    processes[0]!.report(alive(work.id, 9, 701))
    expect(processes[0]!.killed).toBe(true)
    const { error } = (await work.done).result
    expect(error?.code).toBe('memory')
    expect(error?.message).toContain('more than 400 MB of memory in handler "placeOrder"')
  })

  test('a process that aborts for want of memory, or dies otherwise, says which', async () => {
    const exits: [Exit, string, string][] = [
      [{ code: null, signal: 'SIGABRT', said: '' }, 'memory', 'ran out of memory'],
      [{ code: 5, signal: null, said: 'Fatal: heap out of memory' }, 'memory', 'ran out of memory'],
      [{ code: 3, signal: null, said: '' }, 'died', 'ended (exit code 3)'],
      [{ code: null, signal: 'SIGSEGV', said: '' }, 'died', 'ended (signal SIGSEGV)'],
    ]
    for (const [exit, code, words] of exits) {
      const { processes, supervisor } = setUp()
      processes[0]!.report({ type: 'ready' })
      const work = supervisor.run(spec)
      processes[0]!.report(alive(work.id, 8))
      processes[0]!.exit(exit)
      const { error } = (await work.done).result
      expect(error).toMatchObject({ code, file: 'order.ts', line: 31, event: 16 })
      expect(error?.message).toContain(words)
    }
  })

  test('work that found its process dying is begun anew in another, once', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const first = supervisor.run(spec)
    processes[0]!.report(done(first.id))
    await first.done
    const second = supervisor.run(spec)
    processes[0]!.report(progress(second.id, 'booting'))
    const exit: Exit = { code: 70, signal: null, said: 'Error: of long ago' }
    processes[0]!.exit(exit)
    clock.pass(200)
    processes[1]!.report({ type: 'ready' })
    expect(processes[1]!.sent).toEqual([{ type: 'run', run: second.id, spec }])
    processes[1]!.exit(exit)
    expect((await second.done).result.error?.message).toContain('exit code 70')
  })

  test('a process that could not start tells what it said', async () => {
    const { processes, supervisor } = setUp()
    const work = supervisor.run(spec)
    const said = "node:internal\n\nError: Cannot find module 'x'\n    at y\n"
    processes[0]!.exit({ code: 1, signal: null, said })
    expect((await work.done).result.error?.message).toBe(
      "The lab process ended (exit code 1) before the first event. It said: Error: Cannot find module 'x'",
    )
  })

  test('the run after a broken one starts on the spare at once', () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    supervisor.run(spec)
    clock.pass(3_000)
    processes[1]!.report({ type: 'ready' })
    processes[0]!.exit({ code: 1, signal: null, said: '' })
    const next = supervisor.run(spec)
    expect(processes[1]!.sent).toEqual([{ type: 'run', run: next.id, spec }])
  })

  test('a process that never becomes ready is given up after 60 s', async () => {
    const { clock, supervisor } = setUp()
    const work = supervisor.run(spec)
    clock.pass(60_100)
    expect((await work.done).result.error?.code).toBe('died')
  })

  test('a lab whose own files never end is described by a sentence', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const described = supervisor.describe(spec.lab)
    for (let i = 0; i < 110 && !processes[0]!.killed; i++) {
      clock.pass(50)
      processes[0]!.report({ type: 'alive', memoryMb: 50, at: null })
    }
    expect((await described).error?.message).toContain('lab.ts')
  })
})

describe('supervisor: stopping', () => {
  test('a run that stops by itself in time keeps its result, with the reason', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const work = supervisor.run(spec)
    processes[0]!.report(alive(work.id, 8))
    work.stop()
    work.stop()
    expect(processes[0]!.sent.filter((command) => command.type === 'stop')).toHaveLength(1)
    clock.pass(200)
    processes[0]!.report(done(work.id, { truncated: true, events: 8 }))
    const { result } = await work.done
    expect(result.fingerprint).toBe('f00d')
    expect(result.error?.code).toBe('stopped')
    expect(processes[0]!.killed).toBe(false)
  })

  test('Stop fifty times, and Run meanwhile: one word to the old run, a process for the new', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const old = supervisor.run(spec)
    for (let times = 0; times < 50; times++) old.stop()
    const fresh = supervisor.run(spec)
    processes[1]!.report({ type: 'ready' })
    expect(processes[0]!.sent.map(({ type }) => type)).toEqual(['run', 'stop'])
    expect(processes[1]!.sent).toEqual([{ type: 'run', run: fresh.id, spec }])
    clock.pass(2_100)
    expect(processes.slice(0, 2).map(({ killed }) => killed)).toEqual([true, false])
    expect((await old.done).result.error?.code).toBe('stopped')
    processes[1]!.report(done(fresh.id))
    expect((await fresh.done).result.error).toBeNull()
  })

  test('a run that had just ended when it was to stop is a whole run', async () => {
    const { processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const work = supervisor.run(spec)
    work.stop()
    processes[0]!.report(done(work.id))
    expect((await work.done).result.error).toBeNull()
  })

  test('a run that does not hear is ended after 300 ms of work', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const work = supervisor.run(spec)
    processes[0]!.report(alive(work.id, 1_204))
    work.stop()
    stuck(clock, processes[0]!, work.id, 250)
    expect(processes[0]!.killed).toBe(false)
    stuck(clock, processes[0]!, work.id, 150)
    expect(processes[0]!.killed).toBe(true)
    expect((await work.done).result.error?.code).toBe('stopped')
  })

  test('stopped before the process was ready: it takes the next work instead', async () => {
    const { processes, supervisor } = setUp()
    const first = supervisor.run(spec)
    first.stop()
    expect((await first.done).result.error?.code).toBe('stopped')
    const second = supervisor.run(spec)
    processes[0]!.report({ type: 'ready' })
    expect(processes[0]!.sent).toEqual([{ type: 'run', run: second.id, spec }])
  })

  test('a stopped sweep keeps its count', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const work = supervisor.sweep({ base: spec, mode: 'seeds', seeds: 100 })
    processes[0]!.report({
      type: 'sweep-progress',
      run: work.id,
      done: 40,
      total: 100,
      violations: 2,
    })
    clock.pass(1_000)
    work.stop()
    clock.pass(2_000)
    const { result } = await work.done
    expect(result).toMatchObject({ schedules: 40, violations: 2, error: { code: 'stopped' } })
    // 40 in 1,000 ms, and 1,000 more until it had said nothing for two seconds.
    expect(result.perSecond).toBeCloseTo(40 / 2)
  })

  test('close ends all, and what was unfinished resolves', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const work = supervisor.run(spec)
    clock.pass(3_000)
    supervisor.close()
    expect(processes.every((process) => process.killed)).toBe(true)
    expect((await work.done).result.error?.code).toBe('stopped')
    clock.pass(60_000)
    expect(processes).toHaveLength(2)
  })

  test('what is asked after close is stopped at once, and starts no process', async () => {
    const { processes, supervisor } = setUp()
    supervisor.close()
    expect((await supervisor.run(spec).done).result.error?.code).toBe('stopped')
    expect((await supervisor.describe(spec.lab)).error?.code).toBe('stopped')
    expect(processes).toHaveLength(1)
  })
})
