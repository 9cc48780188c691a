/** Runs the same suite over each transport that works without Electron. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { WebSocket as NodeWebSocket } from 'ws'
import type { ApiEventName, LabSummary } from '../../app/contract/api.ts'
import { type ApiClient, createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import { startLoopbackServer } from '../../main/web/http-server.ts'
import { createSocketTransport } from '../../renderer/transport.ts'
import { createFakeTracePart, startTestOrrery, type TestOrrery } from '../fixtures/test-backend.ts'

interface Window {
  readonly client: ApiClient
  close(): void
}
/** Opens windows on one backend. */
interface WindowFactory {
  open(): Window
  close(): Promise<void>
}

const transports: Record<string, (orrery: TestOrrery) => Promise<WindowFactory>> = {
  'in memory': async ({ app }) => ({
    open: () => {
      const transport = connectInMemory(app.host)
      return { client: createApiClient(transport), close: () => transport.close() }
    },
    close: async () => {},
  }),
  'over a socket': async ({ app }) => {
    const loopback = await startLoopbackServer({ assets: new Map(), host: app.host })
    const url = `${loopback.url}socket`.replace('http', 'ws')
    const { origin } = new URL(loopback.url)
    const dial = () => new NodeWebSocket(url, 'orrery.1', { origin }) as unknown as WebSocket
    return {
      open: () => {
        const transport = createSocketTransport(dial)
        return { client: createApiClient(transport), close: () => transport.close() }
      },
      close: () => loopback.close(),
    }
  },
}

/** Resolves with the next event of this type that satisfies the predicate. */
function next<E extends ApiEventName>(
  client: ApiClient,
  event: E,
  predicate = (_: unknown) => true,
) {
  return new Promise<Parameters<Parameters<typeof client.on<E>>[1]>[0]>((resolve) => {
    const off = client.on(event, (payload) => {
      if (!predicate(payload)) return
      off()
      resolve(payload)
    })
  })
}

const run = {
  lab: 'outbox',
  variant: 'mine',
  workspace: 'variant:pattern',
  scenario: 'steady',
  seed: 7,
  knobs: { rate: 5, policy: 'random' },
  faults: [{ kind: 'crash', target: 'order', when: { side: 'after', point: 'commit', nth: 1 } }],
  history: true,
} as const

describe.each(Object.keys(transports))('contract %s', (name) => {
  let orrery: TestOrrery
  let factory: WindowFactory
  let client: ApiClient
  const windows: Window[] = []
  const openWindow = () => {
    const window = factory.open()
    windows.push(window)
    return window
  }

  beforeEach(async () => {
    orrery = startTestOrrery({ 'preferences.json': 'half a f' })
    factory = await transports[name]!(orrery)
    client = openWindow().client
  })
  afterEach(async () => {
    for (const window of windows.splice(0)) window.close()
    await factory.close()
    await orrery.close()
  })

  test('returns the catalogue immediately and sends descriptions later', async () => {
    const described = new Set<string>()
    const all = next(client, 'labChanged', (payload) => {
      const { id, description } = payload as { id: string; description: unknown }
      if (description !== null) described.add(id)
      return described.size === 2
    })
    const { chapters, labs } = await client.catalogue()
    expect(chapters).toEqual([
      { title: 'Messaging and streams', labs: ['queue'] },
      { title: 'Workflows and transactions', labs: ['outbox'] },
    ])
    expect(labs.map(({ id, order, progress, edited }) => [id, order, progress, edited])).toEqual([
      ['queue', 0, 'new', false],
      ['outbox', 1, 'new', false],
    ])
    expect(labs.map((lab) => lab.description)).toEqual([null, null])
    await all
    expect((await client.catalogue()).labs[1]!.description?.services).toEqual(['order'])
  })

  test("returns a lab's contents without its solutions", async () => {
    const lab = await client.openLab({ lab: 'outbox' })
    expect(lab.variants).toEqual({
      pattern: { 'order.ts': '// order', 'relay.ts': '// relay' },
      naive: { 'order.ts': '// naive order', 'relay.ts': '// relay' },
    })
    expect(lab.differs).toEqual({ pattern: [], naive: ['order.ts'] })
    expect(lab.definition).toEqual({ 'lab.ts': '// lab', 'checks.ts': '// checks' })
    expect(lab.note).toMatchObject({ markdown: '# Outbox', models: [] })
    expect(lab.cards).toEqual([{ question: 'Why?', answer: 'Because.' }])
    expect(lab.glossary).toEqual([{ term: 'Outbox', meaning: 'Holds events.' }])
    expect(lab.summary).toMatchObject({ id: 'outbox', order: 1, progress: 'opened' })
    expect(lab.summary.description?.id).toBe('outbox')
    expect(JSON.stringify(lab)).not.toContain('the solution')
  })

  test('saves, runs, and resets an edit', async () => {
    const saved = next(openWindow().client, 'workSaved')
    for (const text of ['// 1', '// 2', '// mine ✓']) {
      void client.saveFile({ lab: 'outbox', file: 'order.ts', text })
    }
    expect(await saved).toEqual({ kinds: ['lab'] })
    const onDisk = path.join(orrery.dataFolder, 'workspace/outbox/order.ts')
    expect(readFileSync(onDisk, 'utf8')).toBe('// mine ✓')
    const lab = await client.openLab({ lab: 'outbox' })
    expect([lab.edits, lab.summary.edited]).toEqual([{ 'order.ts': '// mine ✓' }, true])
    const done = next(client, 'done')
    await expect(client.startRun({ ...run, workspace: undefined })).rejects.toThrow('a workspace')
    // A run has the code of its request, to which the saved edits are not added.
    await client.startRun({ ...run, code: { 'relay.ts': '// unsaved' } })
    expect((await done).result.tables.order).toEqual({
      code: [{ 'relay.ts': '// unsaved' }],
      faults: [run.faults],
    })
    const { removed } = await client.resetFile({ lab: 'outbox' })
    expect(removed).toEqual({ 'order.ts': '// mine ✓' })
    expect((await client.openLab({ lab: 'outbox' })).edits).toEqual({})
  })

  test('takes inputs in their own field, and counts them toward the limit of faults', async () => {
    const input = { kind: 'send', atMs: 1, to: 'order', method: 'place', body: '{}' } as const
    const joined = { ...run, faults: [input] as never }
    await expect(client.startRun(joined)).rejects.toMatchObject({ code: 'invalid' })
    const inputs = Array.from({ length: 1_000 }, () => input)
    await expect(client.startRun({ ...run, inputs })).rejects.toThrow('more than 1,000')
    const done = next(client, 'done')
    await client.startRun({ ...run, inputs: [input] })
    expect((await done).result.error).toBeNull()
  })

  test("sends a run's exact trace bytes only to the window that started it", async () => {
    const other = openWindow().client
    const seen: unknown[] = []
    for (const event of ['trace', 'done', 'alive'] as const)
      other.on(event, (item) => seen.push(item))
    const trace = next(client, 'trace')
    const done = next(client, 'done')
    const alive = next(client, 'alive')
    // A run counts as progress only if the lab has been opened.
    await client.openLab({ lab: 'outbox' })
    const started = await client.startRun({ ...run, variant: 'naive' })
    expect(await trace).toStrictEqual(createFakeTracePart(started.run))
    expect(await alive).toEqual({ run: started.run, memoryMb: 50, at: null, stillMs: 0 })
    const { result } = await done
    expect([result.variant, result.seed, result.knobs]).toEqual(['naive', 7, run.knobs])
    expect((await other.openLab({ lab: 'outbox' })).summary.progress).toBe('run')
    expect(seen).toEqual([])
  })

  test('stops an endless run, tolerates 50 stop requests, and reports the stop', async () => {
    const problem = next(client, 'runProblem')
    const done = next(client, 'done')
    const trace = next(client, 'trace')
    const { run: id } = await client.startRun({ ...run, scenario: 'endless' })
    await trace
    await Promise.all(Array.from({ length: 50 }, () => client.stopRun({ run: id })))
    expect((await problem).problem.code).toBe('stopped')
    expect((await done).result.truncated).toBe(true)
    await client.stopRun({ run: 999 })
  })

  test('stops the runs of a closed window', async () => {
    const closedWindow = openWindow()
    for (let i = 0; i < 4; i++) await closedWindow.client.startRun({ ...run, scenario: 'endless' })
    await expect(client.startRun(run)).rejects.toMatchObject({ code: 'invalid' })
    closedWindow.close()
    const done = next(client, 'done')
    const startAgain = (): Promise<unknown> => client.startRun(run).catch(startAgain)
    await startAgain()
    await done
  })

  test('marks a lab as passed when its last exercise is solved', async () => {
    const seen: unknown[] = []
    const code = { 'order.ts': '// mine' }
    for (const exercise of ['hard', 'easy', 'simple']) {
      const judged = next(client, 'judged')
      await client.judgeExercise({ lab: 'outbox', exercise, code })
      expect((await judged).verdict).toMatchObject({ exercise, variant: 'pattern' })
      const { progress, solved } = (await client.openLab({ lab: 'outbox' })).summary
      seen.push([progress, solved])
    }
    expect(seen).toEqual([
      ['opened', []],
      ['opened', ['easy']],
      ['opened', ['easy', 'simple']],
    ])
    const mark = (exercise: string, solved: boolean) =>
      client.markExercise({ lab: 'outbox', exercise, solved })
    const changed = next(client, 'labChanged', (item) => (item as LabSummary).progress === 'passed')
    const all = ['easy', 'simple', 'hard']
    expect(await mark('hard', true)).toEqual({ solved: all, progress: 'passed' })
    expect((await changed).solved).toEqual(all)
    expect(await mark('easy', false)).toEqual({ solved: ['simple', 'hard'], progress: 'run' })
    await expect(mark('gone', true)).rejects.toMatchObject({ code: 'not-found' })
    await client.markProgress({ lab: 'outbox', progress: 'new' })
    expect((await client.openLab({ lab: 'outbox' })).summary.solved).toEqual([])
  })

  test('returns a solution as a diff with the answer to its question', async () => {
    const { changes, answer } = await client.exerciseSolution({ lab: 'outbox', exercise: 'easy' })
    expect(changes).toEqual([
      {
        file: 'order.ts',
        line: 1,
        lines: [
          { sign: '-', text: '// order' },
          { sign: '+', text: '// order, solved' },
        ],
      },
    ])
    expect(answer).toBe('Because.')
    await expect(
      client.exerciseSolution({ lab: 'outbox', exercise: 'gone' }),
    ).rejects.toMatchObject({ code: 'not-found' })
  })

  test('changes single entries of a preference', async () => {
    const change = (key: string, value: string | null) =>
      client.savePreferences({ changedEntries: [{ path: ['solvedExperiments', key], value }] })
    await Promise.all([change('a', '1'), change('b', '2'), change('c', '3')])
    expect((await change('b', null)).solvedExperiments).toEqual({ a: '1', c: '3' })
    await client.savePreferences({ solvedExperiments: null })
  })

  test('merges preferences, only advances progress, and saves notes', async () => {
    await client.savePreferences({ theme: 'dark', layout: { left: [20, 80] } })
    await client.savePreferences({ theme: null, zoom: 1.5 })
    expect(await client.readPreferences()).toEqual({ layout: { left: [20, 80] }, zoom: 1.5 })
    const mark = (progress: 'opened' | 'passed' | 'new') =>
      client.markProgress({ lab: 'queue', progress })
    expect(await mark('passed')).toEqual({ progress: 'passed' })
    expect(await mark('opened')).toEqual({ progress: 'passed' })
    expect(await mark('new')).toEqual({ progress: 'new' })
    await client.saveNote({ lab: 'queue', text: '# Mine' })
    expect((await client.openLab({ lab: 'queue' })).ownNote).toBe('# Mine')
  })

  test('delivers startup notices to the first window', async () => {
    const notice = next(client, 'notice')
    await client.about()
    expect((await notice).message).toMatch(
      /^preferences\.json could not be parsed\. .* backed up as/,
    )
    const backups = readdirSync(orrery.dataFolder).filter((item) => item.includes('.as-it-was-'))
    expect(backups).toHaveLength(1)
  })

  test('lists a lab with an invalid lesson and reports the error', async () => {
    writeFileSync(path.join(orrery.patternsFolder, 'queue/note.md'), '# No head')
    const { chapters } = await client.catalogue()
    expect(chapters.map((chapter) => chapter.labs)).toEqual([['outbox'], ['queue']])
    const { faults } = await client.openLab({ lab: 'queue' })
    expect(faults).toEqual([
      'note.md: the lesson must begin with front matter between two --- lines.',
    ])
  })

  test.each([
    ['an unknown lab', { lab: 'nope' }, 'not-found'],
    ['a path for a lab', { lab: '../../etc' }, 'invalid'],
    ['a number', 7, 'invalid'],
    ['nothing', null, 'invalid'],
    ['an extra key', { lab: 'outbox', also: 1 }, 'invalid'],
  ])('rejects openLab with an error code and a message when given %s', async (_, params, code) => {
    await expect(client.openLab(params as { lab: string })).rejects.toMatchObject({
      name: 'OrreryError',
      code,
      message: expect.stringMatching(/^[A-Z].*\.$/i),
    })
  })

  test("allows saveFile only for the lab's service files", async () => {
    const save = (file: string, code: string) =>
      expect(client.saveFile({ lab: 'outbox', file, text: '' })).rejects.toMatchObject({ code })
    await save('other.ts', 'not-found')
    await save('__proto__.ts', 'invalid')
    await save('../lab.ts', 'invalid')
    await save('constructor', 'invalid')
    expect(readdirSync(path.join(orrery.dataFolder, 'workspace'))).toEqual([])
  })

  test('allows queryTables only for a finished run of the calling window', async () => {
    const query = { service: 'order', at: 2, sql: 'select 1' }
    await expect(client.queryTables({ run: 4_711, ...query })).rejects.toMatchObject({
      code: 'not-found',
    })
    const spec = { lab: 'outbox', variant: 'pattern', seed: 1, knobs: {}, faults: [] }
    const ended = next(client, 'done')
    const { run } = await client.startRun({ ...spec, scenario: 'steady', history: true })
    await ended
    expect(await client.queryTables({ run, ...query })).toMatchObject({
      at: 2,
      rows: [[`${run}`, 'select 1']],
    })
    const running = await client.startRun({ ...spec, scenario: 'endless', history: true })
    await expect(client.queryTables({ run: running.run, ...query })).rejects.toMatchObject({
      code: 'invalid',
      message: 'The run is still in progress. You can query its tables after it ends.',
    })
    await client.stopRun({ run: running.run })
  })

  test('rejects unknown methods, including those inherited from Object', async () => {
    const any = client as unknown as Record<string, () => Promise<unknown>>
    for (const method of ['nope', 'constructor', '__proto__', 'toString', 'hasOwnProperty']) {
      await expect(any[method]!()).rejects.toMatchObject({ code: 'invalid' })
    }
  })

  test('sends the connection state to a listener that subscribes late', async () => {
    await client.about()
    expect(await next(client, 'connection')).toEqual({ state: 'open' })
  })
})
