/** Tests `orrery verify` on small labs with known defects. */

import { exec } from 'node:child_process'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterAll, describe, expect, test } from 'vitest'
import {
  type PartReport,
  type VerificationOptions,
  verifyLab,
} from '../../app/content/verify/verify-lab.ts'
import { sourceAnalyzer } from '../../workers/mutation/source-analyzer.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import {
  completeLab,
  createFixtureLab,
  createResultCheck,
  createService,
  type LabFileTexts,
} from '../fixtures/verify-labs.ts'
import { createRealSupervisor } from '../support/build.ts'
import { runCommandIn } from '../support/run-command.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'

const supervisor = createRealSupervisor(0, 2)
const cwd = createSuiteFolder('orrery-verify-')
afterAll(() => {
  supervisor.close()
})

async function verifyPart(
  only: string,
  files: LabFileTexts,
  options: Partial<VerificationOptions> = {},
): Promise<PartReport> {
  const lab = options.lab ?? { id: 'fixture', files, folder: { path: 'fixture', sharedFiles: {} } }
  const { lab: description, solutions = [], error } = await supervisor.describe(lab)
  if (description === null) throw new Error(error!.message)
  const glossary = [{ term: 'Broker', meaning: 'A broker stores messages.' }]
  const defaults = {
    lab,
    description,
    glossary,
    solutions,
    supervisor,
    only,
    analyzer: sourceAnalyzer,
    sample: null,
    processCount: 1,
  }
  const report = (await verifyLab({ ...defaults, ...options })).find(({ id }) => id === only)!
  expect(report.error).toBeNull()
  return report
}

const summarize = ({ findings }: PartReport) =>
  findings.map(({ code, occurrences, message }) => `${code}: ${occurrences?.cause ?? message}`)
const findFaults = async (files: LabFileTexts) => summarize(await verifyPart('faults', files))

/** A counter in memory, which a crash resets. */
const createCounterLab = (extra = '', role: string | null = 'invariant') =>
  createFixtureLab({
    code: { api: "let count = 0\nhandle('get', () => ++count)" },
    checks: createResultCheck('nothing is forgotten', 'payload.n > 20 && result === 1', role),
    extra,
  })

describe('faults', () => {
  test('tests the selected variant instead of the reference solution', async () => {
    const files = { ...completeLab, 'other/api.ts': createService("handle('get', () => 0)") }
    const sample = { size: 1, seed: 1 }
    const { findings } = await verifyPart('faults', files, { variant: 'other', sample })
    expect(findings).toMatchObject([{ code: 'invariant', variant: 'other' }])
  })

  test('tests only the selected scenario', async () => {
    const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), 'circuit-breaker')
    const [first, second] = (await supervisor.describe(lab)).lab!.scenarios
    const options = { lab, scenario: second!.id, sample: { size: 6, seed: 1 } }
    const { findings, tried, notTried } = await verifyPart('faults', lab.files, options)
    expect(findings).toEqual([])
    expect(tried[0]).toContain(`solution in ${second!.id} tested`)
    expect(notTried).toContain(`The scenario ${first!.id} was not selected.`)
  })

  test('a correct lab passes, although faults break its performance check', async () => {
    const report = await verifyPart('faults', completeLab)
    expect(report).toMatchObject({ findings: [], warnings: [] })
    for (const kind of ['crash', 'pause', 'partition', 'duplicate', 'delay'])
      expect(report.tried.join('\n')).toMatch(new RegExp(`\\d+ ${kind} faults affected api`))
    expect(report.notTried.join('\n')).not.toContain('did not trigger')
  })

  test('a cpuMs key that matches no handler is a finding', async () => {
    const files = createFixtureLab({
      code: {
        api: `import { serve } from 'orrery'
          serve(() => new Response('ok'))
          await subscribe('or' + 'ders', () => {})
          handle('g' + 'et', async () => {
            await publish('or' + 'ders')
            return (await fetch('http://api/items/7')).status
          })`,
      },
      services: `api: { cpuMs: {
        get: 1, orders: 1, 'GET /items/:key': 1, export: 1, '*': 1, gte: 1, 'GET /itmes/:id': 1,
      } }`,
    })
    const variant = { 'naive/api.ts': createService('handle("export", () => 1)') }
    const sample = { size: 1, seed: 1 }
    const { findings } = await verifyPart('faults', { ...files, ...variant }, { sample })
    const unused = findings.filter(({ code }) => code === 'unused-cpu-cost')
    expect(unused.map(({ message }) => message)).toEqual([
      "The cpuMs key 'gte' of service 'api' matches no handler. Did you mean 'get'?",
      expect.stringMatching(/'GET \/itmes\/:id' .* Did you mean 'GET \/items\/:id'\?/),
    ])
  })

  test('a check without a role counts as an invariant and causes a warning', async () => {
    const report = await verifyPart('faults', createCounterLab('', null))
    expect(summarize(report)).toContain('invariant: crash of api')
    expect(report.findings[0]!.occurrences!.runs).toBeGreaterThan(1)
    expect(report.warnings).toEqual([expect.stringContaining('have no role')])
    await expect(findFaults(createCounterLab('', 'safety'))).rejects.toThrow(
      "unknown role 'safety'",
    )
  })

  test('finds a handler that is not idempotent', async () => {
    const code = {
      api: `const seen = new Set()
        handle('get', ({ n }) => {
          state.repeated ||= seen.has(n)
          seen.add(n)
          return state.repeated
        })`,
    }
    const checks = createResultCheck('nothing is applied twice', 'result', 'invariant')
    expect(await findFaults(createFixtureLab({ code, checks }))).toEqual([
      'invariant: duplicate from clients to api',
    ])
  })

  test('finds a failure at a middle value of a knob, which can be declared', async () => {
    const create = (declarations: string) =>
      createFixtureLab({
        code: { api: "handle('get', () => knob('size'))" },
        checks: createResultCheck('the size works', 'result > 20 && result < 30', 'invariant'),
        extra: `knobs: { size: { about: '', unit: '', min: 0, max: 100, default: 0 } },
          untoleratedFaults: [${declarations}]`,
      })
    const { findings } = await verifyPart('faults', create(''))
    expect(findings).toMatchObject([{ example: { knobs: { size: 25 }, fault: null } }])
    const declared = "{ kind: 'knob', target: 'size', checks: ['the size works'], reason: 'No.' }"
    expect(await findFaults(create(declared))).toEqual([])
  })

  test('finds a crash in the short period after a rare state change', async () => {
    const code = {
      api: `handle('get', () => call('lock', 'read'))
        setTimeout(async () => {
          if (Date.now() % 10000 > 1250) return
          await call('lock', 'set', true).catch(() => {})
          state.migrating = true
          await sleep(20)
          await call('lock', 'set', false).catch(() => {})
        }, 1234)`,
      lock: `let isLocked = false
        handle('set', (value) => { isLocked = value })
        handle('read', () => { if (isLocked) throw new Error('locked') })`,
    }
    const { findings } = await verifyPart('faults', createFixtureLab({ code }))
    const found = findings.find(({ occurrences }) => occurrences?.cause === 'crash of api')
    expect(found).toMatchObject({ code: 'recovery', example: { fault: { when: { atMs: 1239 } } } })
  })

  test('finds uncaught errors and requests that never finish without any check', async () => {
    const findFaultsOf = (callbacks: string) => {
      const api = `handle('get', () => new Promise((resolve) => { call('store', 'read').then(${callbacks}) }))`
      return findFaults(createFixtureLab({ code: { api, store: "handle('read', () => 1)" } }))
    }
    expect(await findFaultsOf('resolve')).toContain('uncaught-errors: crash of store')
    expect(await findFaultsOf('resolve, () => {}')).toContain('unfinished-requests: crash of store')
  })

  test('finds a router option that sends every request to a crashed instance', async () => {
    const code = {
      api: `const servers = instances('server')
        const open = new Map(servers.map((name) => [name, 0]))
        handle('get', async ({ n }) => {
          const server = knob('policy') === 'round-robin' ? servers[n % 4]
            : servers.reduce((a, b) => (open.get(b) < open.get(a) ? b : a))
          open.set(server, open.get(server) + 1)
          try { return await call(server, 'read') }
          finally { open.set(server, open.get(server) - 1) }
        })`,
      server: "handle('read', () => sleep(90))",
    }
    const services = 'api: {}, server: { replicas: 4 }'
    const extra = `knobs: {
      policy: { about: '', options: ['round-robin', 'least-open'], default: 'round-robin' } }`
    expect(await findFaults(createFixtureLab({ code, services, extra, rate: 40 }))).toEqual([
      'lost-requests: crash of server with policy=least-open',
    ])
  })

  test('finds a missing failover that a restart would hide', async () => {
    const code = {
      api: "handle('get', () => call('server#1', 'read'))",
      server: "handle('read', () => 1)",
    }
    const services = 'api: {}, server: { replicas: 2 }'
    expect(await findFaults(createFixtureLab({ code, services }))).toEqual([
      'recovery: permanent crash of server',
    ])
  })

  test('crashes the database and the broker', async () => {
    const code = {
      api: `handle('get', async () => { await db.query('select 1'); await publish('seen', {}) })`,
      audit: "subscribe('seen', () => {})",
    }
    const services = 'api: { database: true }, audit: {}'
    const { tried } = await verifyPart('faults', createFixtureLab({ code, services, rate: 2 }))
    expect(tried.join('\n')).toContain('crash faults affected api, audit, broker and database/api.')
  })

  test('a declaration excuses only failures of its kind, target, and checks', async () => {
    const declare = (fields: string) =>
      findFaults(
        createCounterLab(`untoleratedFaults: [{ kind: 'crash', target: 'api',
          checks: ['nothing is forgotten'], reason: 'The count is in memory.', ${fields} }]`),
      )
    const unused = expect.stringMatching(/^unused-declaration: .* matches no failure/)
    expect(await declare('')).toEqual([])
    for (const fields of ["kind: 'pause'", "target: 'broker'", "checks: ['recovery']"])
      expect(await declare(fields)).toEqual(['invariant: crash of api', unused])
    expect(await declare("kind: ['crash', 'delay']")).toEqual([
      expect.stringContaining('lists "delay" without a matching failure'),
    ])
    expect(await declare("checks: ['nothing is forgoten']")).toContainEqual(
      expect.stringMatching(/^invalid-declaration: .*Did you mean nothing is forgotten\?/),
    )
    await expect(declare("reason: ''")).rejects.toThrow(
      'Entry 1 of untoleratedFaults needs a reason',
    )
  })

  test('a sample depends on its seed, but not on the number of processes', async () => {
    const files = createCounterLab(
      "untoleratedFaults: [{ kind: 'pause', target: 'api', checks: ['recovery'], reason: 'No.' }]",
    )
    const draw = (seed: number, processCount: number) =>
      verifyPart('faults', files, { sample: { size: 12, seed }, processCount })
    const report = await draw(1, 1)
    expect(report.tried[0]).toMatch(/^13 runs /)
    expect(report.notTried[0]).toMatch(/^The sample omitted \d+ of the \d+ planned runs/)
    expect(report.findings.map(({ code }) => code)).not.toContain('unused-declaration')
    expect(await draw(1, 2)).toEqual(report)
    expect(await draw(2, 1)).not.toEqual(report)
  })
})

describe('figures', () => {
  const shipped = readLabFiles(path.join(repositoryRoot, 'patterns'), 'rate-limiting')
  /** This view draws a parameter, guesses from a private name, and ignores what the code does. */
  const views = `export default [{
  kind: 'gate',
  title: 'Token bucket',
  exceptions: { 'exercise hold-them': 'Waits are not drawn.', obsolete: 'It once applied.' },
  data(run) {
    if (run.events('crash').length > 0) throw new Error('No crash was expected.')
    const isRecorded = run.events('state').some(({ name }) => name === 'usage')
    return {
      gate: 'gateway',
      algorithm: isRecorded ? 'token bucket' : 'none',
      server: { name: 'api', capacity: '' },
      clients: { subject: 'script' },
      requests: [],
      store: { shape: 'bucket', max: run.knobs.burst },
    }
  },
}]`
  const files = { ...shipped.files, 'views.ts': views }

  test('each comparison finds its kind of false figure, unless the view declares an exception', async () => {
    const { findings } = await verifyPart('figures', files, { lab: { ...shipped, files } })
    const ids = findings.map(({ code, message }) => /\[([^[]*)\]$/.exec(message)?.[1] ?? code)
    expect(ids).toEqual(
      expect.arrayContaining([
        'state in algorithm',
        'parameter burst in store',
        'suggested edit',
        expect.stringMatching(/^exercise /),
        'crashes',
        'unused-exception',
      ]),
    )
    expect(ids).not.toContain('exercise hold-them')
  })

  test('the findings of a custom lab are advice', async () => {
    const report = await verifyPart('figures', files, { sample: { size: 2, seed: 1 } })
    expect(report).toMatchObject({ findings: [], advice: [{ code: 'harmless-edit' }] })
  })

  test('a copy of a lab keeps the written captions only until its code changes', async () => {
    const draw = async (addition: string) => {
      const files = { ...shipped.files, 'lab.ts': shipped.files['lab.ts'] + addition }
      const lab = { id: 'copy', files, original: shipped.files }
      const spec = {
        lab,
        variant: 'pattern',
        scenario: 'bursts',
        seed: 1,
        knobs: {},
        history: true,
      }
      return (await supervisor.run(spec).done).views![0]
    }
    expect(await draw('')).toHaveProperty('captions')
    expect(Object.keys((await draw('export const added = 1'))!)).toEqual(['kind', 'title', 'data'])
  })
})

describe('content', () => {
  const findContent = async (files: LabFileTexts) =>
    summarize(await verifyPart('content', { ...completeLab, ...files }))
  const editLesson = (from: string, to: string) => ({
    'note.md': completeLab['note.md']!.replace(from, to),
  })

  test('a complete custom lab passes, but a shipped lab needs glossary entries', async () => {
    expect(await findContent({})).toEqual([])
    const lab = { id: 'fixture', files: completeLab }
    expect(summarize(await verifyPart('content', completeLab, { lab }))).toEqual([
      'term-not-defined: Define "fencing widget" in glossary.md.',
    ])
  })

  test.each([
    ['Guard-widgets reject', 'Components reject', ['term-not-explained']],
    ['  - broker', '  - quorum', ['term-not-explained', 'term-not-defined']],
    ['check: results are positive', 'check: results are even', ['claim-without-check']],
    [', wrong: It needs a server', '', ['invalid-file']],
    ['## In production\n', '', ['outline']],
    ['Products use it.', '', ['outline']],
    ['## How it works', '## Overview\n\nText.\n\n## How it works', ['outline']],
    ['## A topic', '## One\n\nText.\n\n## Two\n\nText.\n\n## Three', ['outline']],
  ])('reports a lesson in which %j becomes %j', async (from, to, codes) => {
    const found = await findContent(editLesson(from, to))
    expect(found.map((line) => line.split(':')[0])).toEqual(codes)
  })

  test('reports sections that are out of order', async () => {
    const swapped = completeLab['note.md']!.replace(
      /## (Exercises|Interview questions)/g,
      (found) => (found === '## Exercises' ? '## Interview questions' : '## Exercises'),
    )
    expect(await findContent({ 'note.md': swapped })).toEqual([
      expect.stringContaining('out of order'),
    ])
  })

  test('reports a naive variant that does not lose, and missing cards and exercises', async () => {
    const found = await findContent({
      'naive/api.ts': createService("handle('get', () => 2)"),
      'cards.md': '## Why?\n\nBecause.',
      'exercises.ts': 'export default []',
    })
    expect(found.map((line) => line.split(':')[0])).toEqual([
      'comparison-fails',
      'no-naive-comparison',
      'card-count',
      'exercise-count',
    ])
  })
})

describe('command line', () => {
  const orrery = (...args: string[]) => runCommandIn(cwd, 'verify', ...args)
  function write(folder: string, files: LabFileTexts): void {
    writeFiles(path.join(cwd, folder), files)
  }

  test('exits with 3 and prints a command that reproduces the finding', {
    tags: 'slow',
  }, async () => {
    write('counter', createCounterLab())
    const { code, out } = await orrery('./counter')
    expect(code).toBe(3)
    expect(out).toContain('The invariant "nothing is forgotten" fails')
    expect(out).toMatch(/Content: skipped\s+Not tried\s+- The lab has no lesson/)
    const command = /^ *reproduce {2}(.*)$/m.exec(out)![1]!
    const { stdout } = await promisify(exec)(`${command} --json`, { cwd })
    expect(JSON.parse(stdout).checks[0]).toMatchObject({
      name: 'nothing is forgotten',
      held: false,
    })
  })

  test('exits with 0 for a part that passes, and with 2 for invalid arguments', async () => {
    write('complete', completeLab)
    const { code, out } = await orrery('./complete', '--only', 'content', '--json')
    expect(code).toBe(0)
    expect(JSON.parse(out)).toMatchObject({
      passed: true,
      parts: [
        { id: 'faults', skipped: true },
        { id: 'solutions', skipped: true },
        { id: 'mutants', skipped: true },
        { id: 'content', skipped: false, findings: [] },
        { id: 'figures', skipped: true },
        { id: 'edits', skipped: true },
      ],
    })
    const unknown = await orrery('./complete', '--only', 'fault')
    expect(unknown).toMatchObject({
      code: 2,
      error: expect.stringContaining('Did you mean faults?'),
    })
    expect((await orrery('./complete', '--seed', '2')).code).toBe(2)
  })
})
