import { describe, expect, test, vi } from 'vitest'
import { createSupervisor } from '../../judge/create-supervisor.ts'
import type {
  LabProcessCommand,
  LabProcessReport,
} from '../../model/protocol/lab-process-messages.ts'
import type {
  RunDoneReport,
  RunPosition,
  RunProgress,
  RunSpec,
} from '../../model/protocol/run-types.ts'
import type { TaskDoneReport } from '../../model/protocol/task-types.ts'
import type { TrialResult } from '../judging/exercise/tasks.ts'
import type { LabProcess, LabProcessExit, SupervisorClock } from './lab-process-interface.ts'
import { createSqlErrorResult } from './sql-query-router.ts'
import type { SupervisorOptions } from './supervisor.ts'

/** A fake clock that runs tasks in order when the test advances it. */
class FakeClock implements SupervisorClock {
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
  /** Simulates system sleep, during which time advances but no task runs. */
  sleep(ms: number): void {
    this.#nowMs += ms
  }
}

class FakeProcess implements LabProcess {
  readonly sent: LabProcessCommand[] = []
  killed = false
  report: (report: LabProcessReport) => void = () => {}
  exit: (exit: LabProcessExit) => void = () => {}

  send(command: LabProcessCommand): void {
    this.sent.push(command)
  }
  onReport(listener: (report: LabProcessReport) => void): void {
    this.report = listener
  }
  onExit(listener: (exit: LabProcessExit) => void): void {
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
const alive = (run: number, events: number, memoryMb = 100): LabProcessReport => ({
  type: 'alive',
  memoryMb,
  at: position(run, events),
})
const progress = (run: number, phase: RunProgress['phase']): LabProcessReport => {
  return { type: 'progress', run, phase, virtualMs: 0, endMs: 1, events: 0 }
}
function done(run: number, overrides: Partial<RunDoneReport['result']> = {}): RunDoneReport {
  const result: RunDoneReport['result'] = {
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
 * Sends a heartbeat with the same event every 50 ms for `forMs`. `share` is the fraction of a CPU
 * that the process receives.
 */
function simulateHang(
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
    process.report({ ...alive(run, 1_204), cpuMs } as LabProcessReport)
  }
}

describe('keeping processes ready', () => {
  const listCommands = (process: FakeProcess) => process.sent.map(({ type }) => type)
  const stopped = { error: { code: 'stopped', message: 'Stopped.' } } as const

  test('gives a job the process that is stopping, and skips jobs that are stopped first', async () => {
    const { processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const first = supervisor.run(spec)
    first.stop()
    const second = supervisor.run(spec)
    second.stop()
    const third = supervisor.run(spec)
    processes[0]!.report(done(first.id, stopped))
    expect((await second.done).result.error?.code).toBe('stopped')
    expect(processes).toHaveLength(1)
    expect(processes[0]!.sent.map(({ run }) => run)).toEqual([first.id, first.id, third.id])
  })

  test('prepares a lab only while idle, and stops the preparation for a job', async () => {
    const { processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const interrupted = supervisor.prepare(spec)
    supervisor.run(spec)
    expect(await supervisor.prepare(spec)).toBe(false)
    processes[0]!.report(progress(1, 'running'))
    processes[0]!.report(done(1, stopped))
    expect(listCommands(processes[0]!)).toEqual(['run', 'stop', 'run'])
    expect(processes).toHaveLength(1)
    expect(await interrupted).toBe(false)
    processes[0]!.report(done(2))
    const finished = supervisor.prepare(spec)
    processes[0]!.report(done(3))
    expect(await finished).toBe(true)
  })

  test.each([
    [200, [false, true]],
    [600, [true, true, false]],
  ])('keeps one small process when idle, after a run with %i MB', async (memoryMb, killed) => {
    const { clock, processes, supervisor } = setUp({ idleMs: 10_000 })
    const jobs = [supervisor.run(spec), supervisor.run(spec)]
    for (const at of [1, 0]) {
      processes[at]!.report({ type: 'ready' })
      processes[at]!.report(alive(jobs[at]!.id, 1, memoryMb))
      processes[at]!.report(done(jobs[at]!.id))
    }
    await jobs[0]!.done
    clock.pass(9_999)
    expect(processes.map((process) => process.killed)).toEqual([false, false])
    clock.pass(1)
    expect(processes.map((process) => process.killed)).toEqual(killed)
    processes[2]?.report({ type: 'ready' })
    expect(listCommands(processes.find((process) => !process.killed)!)).toEqual(['run'])
  })
})

describe('assigning jobs', () => {
  test('sends the run once the process is ready and forwards its reports', async () => {
    const { clock, processes, supervisor } = setUp()
    const reports: string[] = []
    const job = supervisor.run(spec, (report) => reports.push(report.type))
    expect(processes[0]!.sent).toEqual([])
    processes[0]!.report({ type: 'ready' })
    expect(processes[0]!.sent).toEqual([{ type: 'run', run: job.id, spec }])
    clock.pass(50)
    processes[0]!.report(alive(job.id, 3))
    processes[0]!.report(done(job.id))
    expect((await job.done).result.fingerprint).toBe('f00d')
    expect(reports).toEqual(['alive', 'done'])
  })

  test('reuses the warm process, even after an error, and gives a concurrent run the spare', () => {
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

  test('prefers the process that has prepared the same variant', () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const first = supervisor.run(spec)
    clock.pass(3_000)
    processes[1]!.report({ type: 'ready' })
    const second = supervisor.run({ ...spec, variant: 'naive' })
    processes[0]!.report(done(first.id))
    processes[1]!.report(done(second.id))
    supervisor.run({ ...spec, knobs: { rate: 30 } })
    expect(processes.slice(0, 2).map(({ sent }) => sent.length)).toEqual([2, 1])
  })

  test('starts a spare only during a long run', () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const first = supervisor.run(spec)
    clock.pass(2_000)
    processes[0]!.report(done(first.id))
    clock.pass(2_000)
    expect(processes).toHaveLength(1)
    supervisor.run(spec)
    clock.pass(3_000)
    expect(processes).toHaveLength(2)
  })

  test('retires a process that grew large or failed, and keeps the latest one for queries', () => {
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

  test('sends a query to the process that executed the run, even while it has another job', async () => {
    const { processes, supervisor } = setUp({ spares: 0 })
    const first = supervisor.run(spec)
    processes[0]!.report({ type: 'ready' })
    processes[0]!.report(done(first.id))
    const second = supervisor.run(spec)
    const question = { service: 'order', at: 3, sql: 'select 1', rows: 10 }
    const pendingQuery = supervisor.query(first.id, spec, question)
    const { run } = processes[0]!.sent.at(-1)!
    expect(processes[0]!.sent.at(-1)).toEqual({ type: 'query', run, of: first.id, question })
    const answer = { ...createSqlErrorResult('', 3), tag: 'SELECT 1', problem: null }
    processes[0]!.report({ type: 'answered', run, answer })
    expect(await pendingQuery).toEqual(answer)
    processes[0]!.report(done(second.id))
    await second.done
  })

  test('repeats a run to query it if its process has exited', async () => {
    const { processes, supervisor } = setUp({ spares: 0 })
    const first = supervisor.run(spec)
    processes[0]!.report({ type: 'ready' })
    processes[0]!.report(done(first.id))
    const pendingQuery = supervisor.query(first.id, spec, {
      service: null,
      at: 3,
      sql: '',
      rows: 1,
    })
    processes[0]!.exit({ code: null, signal: 'SIGKILL', stderr: '' })
    await Promise.resolve()
    processes[1]!.report({ type: 'ready' })
    const [again] = processes[1]!.sent
    expect(again).toMatchObject({ type: 'run', spec })
    processes[1]!.report(done(again!.run))
    await vi.waitFor(() => expect(processes[1]!.sent).toHaveLength(2))
    const query = processes[1]!.sent[1]!
    expect(query).toMatchObject({ type: 'query', of: again!.run })
    processes[1]!.report({
      type: 'answered',
      run: query.run,
      answer: createSqlErrorResult('as it is'),
    })
    expect((await pendingQuery).problem?.message).toBe('as it is')
  })

  test('reports an error if the process exits on every attempt of a query', async () => {
    const { processes, supervisor } = setUp({ spares: 0 })
    const pendingQuery = supervisor.query(77, spec, { service: null, at: null, sql: '', rows: 1 })
    for (let i = 0; i < 2; i++) {
      await vi.waitFor(() => expect(processes).toHaveLength(i + 1))
      processes[i]!.report({ type: 'ready' })
      processes[i]!.report(done(processes[i]!.sent[0]!.run))
      await vi.waitFor(() => expect(processes[i]!.sent).toHaveLength(2))
      processes[i]!.exit({ code: 134, signal: null, stderr: '' })
    }
    expect((await pendingQuery).problem?.message).toMatch(/the lab process exited on every attempt/)
  })

  test('starts no process before the first job if no spares are configured', () => {
    const { clock, processes, supervisor } = setUp({ spares: 0 })
    clock.pass(10_000)
    expect(processes).toHaveLength(0)
    supervisor.run(spec)
    clock.pass(1_000)
    expect(processes).toHaveLength(1)
  })

  test('ignores reports about other jobs', () => {
    const { processes, supervisor } = setUp()
    const reports: LabProcessReport[] = []
    processes[0]!.report({ type: 'ready' })
    const job = supervisor.run(spec, (report) => reports.push(report))
    processes[0]!.report(done(job.id + 1))
    processes[0]!.report(alive(job.id + 1, 5))
    expect(reports).toEqual([])
  })
})

describe('ending failed jobs', () => {
  test('kills a process after 30 s of CPU time without an event and names the code', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const job = supervisor.run(spec)
    clock.pass(1_000)
    processes[0]!.report(alive(job.id, 1_203))
    simulateHang(clock, processes[0]!, job.id, 40_000)
    // The last event is at 1,050 ms. The hang is detected at most one tick after a further 30,000
    // ms.
    expect(clock.now()).toBeLessThanOrEqual(1_000 + 50 + 30_000 + 100)
    const { result } = await job.done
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
        '602 ms. It was stopped after 30 s of CPU time without progress. Look ' +
        'for a loop, query, or regular expression that never finishes.',
      file: 'order.ts',
      line: 31,
      service: 'order',
      handler: 'placeOrder',
      event: 2_408,
    })
  })

  test('does not report a hang for code that receives only 5% of a CPU', () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const reports: number[] = []
    const job = supervisor.run(spec, (report) => {
      if (report.type === 'alive') reports.push(report.stillMs!)
    })
    processes[0]!.report(alive(job.id, 1_204))
    // The process uses 10 s of CPU time in 200 s, but the minimum charge for that wait is 25 s.
    simulateHang(clock, processes[0]!, job.id, 200_000, 1 / 20)
    expect(processes[0]!.killed).toBe(false)
    expect(reports.at(-1)).toBe(200_000 / 8)
  })

  test('limits a run by CPU time instead of wall-clock time and keeps its partial result', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const job = supervisor.run({ ...spec, limits: { cpuMs: 3_000 } })
    let events = 0
    const go = (forMs: number, share: number) => {
      for (const untilMs = clock.now() + forMs; clock.now() < untilMs;) {
        const cpuMs = clock.now() * share
        clock.pass(50)
        processes[0]!.report({ ...alive(job.id, ++events), cpuMs } as LabProcessReport)
      }
    }
    go(20_000, 1 / 8)
    expect(processes[0]!.sent).toHaveLength(1)
    go(5_000, 1 / 8)
    expect(processes[0]!.sent.at(-1)).toEqual({ type: 'stop', run: job.id })
    processes[0]!.report(done(job.id, { truncated: true }))
    const { error, fingerprint } = (await job.done).result
    expect(fingerprint).toBe('f00d')
    expect(error?.code).toBe('limit')
    expect(error?.message).toMatch(/^The run used more than 3 s of CPU time and was stopped/)
  })

  test('names the activity that hangs outside a service', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const { id, done: ended } = supervisor.run(spec)
    processes[0]!.report(alive(id, 1_204))
    const doing = { what: 'the check “no order is lost”', file: 'checks.ts' }
    processes[0]!.report({ ...progress(id, 'checking'), doing } as LabProcessReport)
    simulateHang(clock, processes[0]!, id, 29_000)
    // Each activity has its own time limit.
    processes[0]!.report({ ...progress(id, 'checking'), doing } as LabProcessReport)
    simulateHang(clock, processes[0]!, id, 29_000)
    expect(processes[0]!.killed).toBe(false)
    simulateHang(clock, processes[0]!, id, 2_000)
    expect((await ended).result.error).toEqual({
      code: 'hang',
      message:
        'The run hung in the check “no order is lost”. It was stopped after 30 s of CPU time ' +
        'without progress.',
      file: 'checks.ts',
    })
  })

  test('kills a process that sends no heartbeat for 30 s', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const job = supervisor.run(spec)
    processes[0]!.report(alive(job.id, 8))
    clock.pass(29_900)
    expect(processes[0]!.killed).toBe(false)
    clock.pass(200)
    expect(processes[0]!.killed).toBe(true)
    expect((await job.done).result.error?.code).toBe('died')
  })

  test('does not kill a process after the computer has slept for an hour', () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const job = supervisor.run(spec)
    processes[0]!.report(alive(job.id, 8))
    clock.sleep(3_600_000)
    clock.pass(1)
    expect(processes[0]!.killed).toBe(false)
  })

  test('kills a process at the first heartbeat that exceeds the memory limit', async () => {
    const { processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const job = supervisor.run({ ...spec, limits: { memoryMb: 400 } })
    // The 300 MB in use when the service code starts, mostly for Postgres, do not count against the
    // run.
    processes[0]!.report(alive(job.id, 0, 100))
    processes[0]!.report(alive(job.id, 0, 280))
    processes[0]!.report(progress(job.id, 'running'))
    processes[0]!.report(alive(job.id, 1, 300))
    processes[0]!.report(alive(job.id, 8, 700))
    expect(processes[0]!.killed).toBe(false)
    processes[0]!.report(alive(job.id, 9, 701))
    expect(processes[0]!.killed).toBe(true)
    const { error } = (await job.done).result
    expect(error?.code).toBe('memory')
    expect(error?.message).toContain('more than 400 MB of memory in handler "placeOrder"')
  })

  test('distinguishes running out of memory from other exits', async () => {
    const exits: [LabProcessExit, string, string][] = [
      [{ code: null, signal: 'SIGABRT', stderr: '' }, 'memory', 'ran out of memory'],
      [
        { code: 5, signal: null, stderr: 'Fatal: heap out of memory' },
        'memory',
        'ran out of memory',
      ],
      [{ code: 3, signal: null, stderr: '' }, 'died', 'exited unexpectedly (exit code 3)'],
      [
        { code: null, signal: 'SIGSEGV', stderr: '' },
        'died',
        'exited unexpectedly (signal SIGSEGV)',
      ],
    ]
    for (const [exit, code, fragment] of exits) {
      const { processes, supervisor } = setUp()
      processes[0]!.report({ type: 'ready' })
      const job = supervisor.run(spec)
      processes[0]!.report(alive(job.id, 8))
      processes[0]!.exit(exit)
      const { error } = (await job.done).result
      expect(error).toMatchObject({ code, file: 'order.ts', line: 31, event: 16 })
      expect(error?.message).toContain(fragment)
    }
  })

  test('restarts a job once in another process if its reused process exits', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const first = supervisor.run(spec)
    processes[0]!.report(done(first.id))
    await first.done
    const second = supervisor.run(spec)
    processes[0]!.report(progress(second.id, 'booting'))
    const exit: LabProcessExit = { code: 70, signal: null, stderr: 'Error: of long ago' }
    processes[0]!.exit(exit)
    clock.pass(200)
    processes[1]!.report({ type: 'ready' })
    expect(processes[1]!.sent).toEqual([{ type: 'run', run: second.id, spec }])
    processes[1]!.exit(exit)
    expect((await second.done).result.error?.message).toContain('exit code 70')
  })

  test('reports the stderr error of a process that could not start', async () => {
    const { processes, supervisor } = setUp()
    const job = supervisor.run(spec)
    const stderr =
      "Error: unrecognized flag --y\nnode:internal\n\nError: Cannot find module 'x'\n    at new NodeError (y)\n"
    processes[0]!.exit({ code: 1, signal: null, stderr })
    expect((await job.done).result.error?.message).toBe(
      "The lab process exited unexpectedly (exit code 1) before the first event. Error output: Error: Cannot find module 'x'",
    )
  })

  test('starts the run after a failed one on the spare immediately', () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    supervisor.run(spec)
    clock.pass(3_000)
    processes[1]!.report({ type: 'ready' })
    processes[0]!.exit({ code: 1, signal: null, stderr: '' })
    const next = supervisor.run(spec)
    expect(processes[1]!.sent).toEqual([{ type: 'run', run: next.id, spec }])
  })

  test('gives up on a process that is not ready after 60 s', async () => {
    const { clock, supervisor } = setUp()
    const job = supervisor.run(spec)
    clock.pass(60_100)
    expect((await job.done).result.error?.code).toBe('died')
  })

  test('reports a lab whose definition files never finish', async () => {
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

describe('stopping jobs', () => {
  test('keeps the result of a run that stops in time and adds the reason', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const job = supervisor.run(spec)
    processes[0]!.report(alive(job.id, 8))
    job.stop()
    job.stop()
    expect(processes[0]!.sent.filter((command) => command.type === 'stop')).toHaveLength(1)
    clock.pass(200)
    processes[0]!.report(done(job.id, { truncated: true, events: 8 }))
    const { result } = await job.done
    expect(result.fingerprint).toBe('f00d')
    expect(result.error?.code).toBe('stopped')
    expect(processes[0]!.killed).toBe(false)
  })

  test('sends one command for repeated stops and gives a new run another process', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const old = supervisor.run(spec)
    for (let times = 0; times < 50; times++) old.stop()
    const fresh = supervisor.run(spec)
    clock.pass(400)
    processes[1]!.report({ type: 'ready' })
    expect(processes[0]!.sent.map(({ type }) => type)).toEqual(['run', 'stop'])
    expect(processes[1]!.sent).toEqual([{ type: 'run', run: fresh.id, spec }])
    clock.pass(2_100)
    expect(processes.slice(0, 2).map(({ killed }) => killed)).toEqual([true, false])
    expect((await old.done).result.error?.code).toBe('stopped')
    processes[1]!.report(done(fresh.id))
    expect((await fresh.done).result.error).toBeNull()
  })

  test('keeps the complete result of a run that finished just as it was stopped', async () => {
    const { processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const job = supervisor.run(spec)
    job.stop()
    processes[0]!.report(done(job.id))
    expect((await job.done).result.error).toBeNull()
  })

  test('kills a run that ignores a stop request for 300 ms of CPU time', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const job = supervisor.run(spec)
    // The time before the request does not count.
    simulateHang(clock, processes[0]!, job.id, 1_000)
    job.stop()
    simulateHang(clock, processes[0]!, job.id, 250)
    expect(processes[0]!.killed).toBe(false)
    simulateHang(clock, processes[0]!, job.id, 150)
    expect(processes[0]!.killed).toBe(true)
    expect((await job.done).result.error?.code).toBe('stopped')
  })

  test('reuses a process whose job was stopped before the process was ready', async () => {
    const { processes, supervisor } = setUp()
    const first = supervisor.run(spec)
    first.stop()
    expect((await first.done).result.error?.code).toBe('stopped')
    const second = supervisor.run(spec)
    processes[0]!.report({ type: 'ready' })
    expect(processes[0]!.sent).toEqual([{ type: 'run', run: second.id, spec }])
  })

  test('keeps the counts of a stopped sweep', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const job = supervisor.sweep({ base: spec, mode: 'seeds', seeds: 100 })
    processes[0]!.report({
      type: 'sweep-progress',
      run: job.id,
      done: 40,
      total: 100,
      violations: 2,
    })
    clock.pass(1_000)
    job.stop()
    clock.pass(2_000)
    const { result } = await job.done
    expect(result).toMatchObject({ schedules: 40, violations: 2, error: { code: 'stopped' } })
    // The sweep ran 40 schedules in 1,000 ms, and the two-second heartbeat timeout expired 1,000 ms
    // later.
    expect(result.perSecond).toBeCloseTo(40 / 2)
  })

  test('kills all processes and resolves unfinished jobs on close', async () => {
    const { clock, processes, supervisor } = setUp()
    processes[0]!.report({ type: 'ready' })
    const job = supervisor.run(spec)
    clock.pass(3_000)
    supervisor.close()
    expect(processes.every((process) => process.killed)).toBe(true)
    expect((await job.done).result.error?.code).toBe('stopped')
    clock.pass(60_000)
    expect(processes).toHaveLength(2)
  })

  test('stops a job submitted after close without starting a process', async () => {
    const { processes, supervisor } = setUp()
    supervisor.close()
    expect((await supervisor.run(spec).done).result.error?.code).toBe('stopped')
    expect((await supervisor.describe(spec.lab)).error?.code).toBe('stopped')
    expect(processes).toHaveLength(1)
  })
})

describe('background runs', () => {
  const stopped = { truncated: true, error: { code: 'stopped', message: 'Stopped.' } } as const
  const rows = (run: number) => ({ type: 'trace', run, from: 0, rows: 1 }) as LabProcessReport

  function startWarm() {
    const parts = setUp()
    const first = parts.processes[0]!
    first.report({ type: 'ready' })
    const reports: LabProcessReport[] = []
    const start = (run = spec) =>
      parts.supervisor.run(run, (report) => reports.push(report), { isBackground: true })
    const listSent = () => first.sent.map(({ type, run }) => `${type} ${run}`)
    return { ...parts, first, reports, start, listSent }
  }

  test('leaves its process to the user’s run, and then reports only its second attempt', () => {
    const { clock, processes, supervisor, first, reports, start, listSent } = startWarm()
    start()
    first.report(progress(1, 'running'))
    first.report(rows(1))
    supervisor.run(spec)
    first.report(done(1, stopped))
    clock.pass(1_000)
    expect(listSent()).toEqual(['run 1', 'stop 1', 'run 2'])
    first.report(done(2))
    clock.pass(50)
    first.report(rows(3))
    first.report(done(3))
    expect(reports).toEqual([progress(1, 'running'), rows(1), done(1)])
    expect(processes).toHaveLength(1)
  })

  test('takes turns with another one, but a recording goes first', () => {
    const { clock, first, start, listSent } = startWarm()
    start()
    first.report(progress(1, 'running'))
    start()
    clock.pass(500)
    expect(listSent()).toEqual(['run 1'])
    start({ ...spec, steps: { kind: 'flow' } })
    first.report(done(1, stopped))
    expect(listSent()).toEqual(['run 1', 'stop 1', 'run 3'])
  })

  test('is not displaced by a preparation', async () => {
    const { supervisor, start, listSent } = startWarm()
    start()
    await supervisor.run(spec, undefined, { isPreparation: true }).done
    expect(listSent()).toEqual(['run 1'])
  })

  test('waits for an urgent preparation, which gives way only to the user’s run', async () => {
    const { clock, processes, supervisor, first, start, listSent } = startWarm()
    start()
    first.report(progress(1, 'running'))
    const prepared = supervisor.prepare(spec, { isUrgent: true })
    first.report(done(1, stopped))
    first.report(progress(2, 'running'))
    start({ ...spec, steps: { kind: 'flow' } })
    clock.pass(1_000)
    expect(listSent()).toEqual(['run 1', 'stop 1', 'run 2'])
    const { id } = supervisor.run(spec)
    first.report(done(2, stopped))
    expect(await prepared).toBe(false)
    expect(listSent().slice(3)).toEqual(['stop 2', `run ${id}`])
    expect(await supervisor.prepare(spec, { isUrgent: true })).toBe(false)
    expect(processes).toHaveLength(1)
  })

  test('gets its own process if the user’s run takes long', () => {
    const { clock, processes, supervisor, start } = startWarm()
    supervisor.run(spec)
    const { id } = start()
    clock.pass(3_100)
    processes[1]!.report({ type: 'ready' })
    expect(processes[1]!.sent).toMatchObject([{ type: 'run', run: id }])
  })

  test.each(['stop', 'close'])('ends at %s while it waits', async (action) => {
    const { clock, supervisor, start, listSent } = startWarm()
    supervisor.run(spec)
    const job = start()
    if (action === 'stop') job.stop()
    else supervisor.close()
    clock.pass(50)
    expect((await job.done).result.error?.code).toBe('stopped')
    expect(listSent()).toEqual(['run 1'])
  })
})

describe('preparing runs', () => {
  const other = { ...spec, lab: { id: 'saga', files: {} } }

  function startPreparation() {
    const parts = setUp({ idleMs: 50_000 })
    const first = parts.processes[0]!
    const prepare = (run: RunSpec) => parts.supervisor.run(run, undefined, { isPreparation: true })
    first.report({ type: 'ready' })
    prepare(spec)
    return { ...parts, first, prepare, listSent: () => first.sent.map(({ type }) => type) }
  }

  test('a run of the same lab waits for the databases, but not for the simulation', () => {
    const { clock, processes, supervisor, first, listSent } = startPreparation()
    supervisor.run(spec)
    clock.pass(5_000)
    expect([listSent(), processes.length]).toEqual([['run'], 1])
    first.report(progress(1, 'running'))
    expect(listSent()).toEqual(['run', 'stop'])
  })

  test('a run of another lab stops the preparation, and no other one starts beside it', async () => {
    const { supervisor, prepare, listSent } = startPreparation()
    supervisor.run(other)
    expect(listSent()).toEqual(['run', 'stop'])
    expect((await prepare(other).done).result.error?.code).toBe('stopped')
  })

  test('preparations share one process, and only the latest one waits for it', () => {
    const { clock, processes, first, prepare } = startPreparation()
    prepare(other)
    const latest = prepare({ ...other, seed: 2 })
    clock.pass(1_000)
    first.report(done(1))
    expect([first.sent.at(-1)?.run, processes.length]).toEqual([latest.id, 1])
  })

  test('a large process stays for the lab whose preparation it has stopped', () => {
    const { processes, first, prepare } = startPreparation()
    first.report(alive(1, 1, 500))
    first.report(progress(1, 'running'))
    const { id } = prepare({ ...spec, seed: 2 })
    first.report(done(1, { error: { code: 'stopped', message: 'Stopped.' } }))
    return vi.waitFor(() => expect([first.sent.at(-1)?.run, processes.length]).toEqual([id, 1]))
  })

  test('a large process is replaced when the learner moves to another lab', () => {
    const { first, prepare } = startPreparation()
    first.report(alive(1, 1, 500))
    first.report(done(1))
    first.report(done(prepare(spec).id))
    expect(first.killed).toBe(false)
    prepare(other)
    expect(first.killed).toBe(true)
  })

  test('the last process ends after a long idle period', async () => {
    const { clock, processes, first } = startPreparation()
    first.report(done(1))
    await Promise.resolve()
    clock.pass(10 * 60_000)
    expect(first.killed).toBe(false)
    clock.pass(60_000)
    expect(processes.map(({ killed }) => killed)).toEqual([true])
  })
})

describe('grading', () => {
  const exercise = {
    ...{ id: 'tidy', title: '', task: '', scenario: 'steady', editable: [], privateSolution: true },
    check: { name: 'it works', kind: 'always' },
  } as const
  const outline = { exercise, labChecks: [], spec: { scenarios: {} }, folder: 'outbox' }
  const checks = [{ ...exercise.check, judged: true, held: true }]
  const outcome = { checks, events: 1, uncaught: [], idleFaults: [], error: null }
  const trial = { outcome, crashPlans: [] } as unknown as TrialResult
  const lab = { id: 'outbox', files: { 'services/order.ts': '' } }
  const submission = { lab, exercise: 'tidy', code: {}, processes: 2, seeds: 40 }

  /** Ends the latest task of a process, and waits until the plan has reacted. */
  async function finishTask(process: FakeProcess, result: TaskDoneReport['result']) {
    process.report({ type: 'task-done', run: process.sent.at(-1)!.run, result, error: null })
    await new Promise((resolve) => setTimeout(resolve))
  }

  async function startGrading(runMs: number) {
    const { clock, processes, supervisor } = setUp({ spares: 0 })
    const job = supervisor.grade(submission)
    processes[0]!.report({ type: 'ready' })
    await finishTask(processes[0]!, outline)
    for (const _ of [1, 2]) {
      clock.pass(runMs)
      await finishTask(processes[0]!, trial)
    }
    processes[1]?.report({ type: 'ready' })
    return { processes, job, supervisor }
  }

  test('starts no second process for a short job', async () => {
    expect((await startGrading(10)).processes).toHaveLength(1)
  })

  test('gives the next seed to a second process, and stops both together', async () => {
    const { processes, job } = await startGrading(100)
    const [first, second] = processes as [FakeProcess, FakeProcess]
    expect([first.sent.at(-1), second.sent.at(-1)]).toMatchObject([
      { spec: { seed: 3 } },
      { spec: { seed: 4 } },
    ])
    first.report(progress(first.sent.at(-1)!.run, 'running'))
    job.stop()
    first.exit({ code: 1, signal: null, stderr: '' })
    expect((await job.done).verdict).toMatchObject({ solved: false, error: { code: 'stopped' } })
    expect(second.sent.at(-1)).toMatchObject({ type: 'stop' })
  })

  test('a submission stops the preparation, and continues with its results', async () => {
    const { clock, processes, supervisor } = setUp()
    const first = processes[0]!
    first.report({ type: 'ready' })
    supervisor.prepareGrading(submission)
    clock.pass(2_000)
    await finishTask(first, outline)
    await finishTask(first, trial)
    const { run } = first.sent.at(-1)!
    supervisor.grade(submission)
    await vi.waitFor(() => expect(first.sent.at(-1)).toEqual({ type: 'stop', run }))
    first.report({ type: 'task-done', run, result: null, error: { code: 'stopped', message: '' } })
    expect(first.sent.at(-1)).toMatchObject({ type: 'task', spec: { seed: 2 } })
    expect(processes).toHaveLength(1)
  })
})

test('a recorded run ends without a process, which then prepares its lab', async () => {
  const { clock, processes, supervisor } = setUp({
    readRecording: () => ({ trace: [], done: done(99) }),
  })
  const job = supervisor.run(spec)
  expect([await job.done, processes]).toEqual([done(job.id), []])
  clock.pass(500)
  processes[0]!.report({ type: 'ready' })
  expect(processes[0]!.sent).toMatchObject([{ type: 'run', spec }])
})
