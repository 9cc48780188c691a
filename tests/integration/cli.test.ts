/** Tests the arguments, output, and exit codes of the command line. */

import { once } from 'node:events'
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import { validateChromeTrace } from '../formats/chrome.ts'
import { parseStrictCsv } from '../formats/csv.ts'
import { listOtlpSpans, validateOtlpJson } from '../formats/otlp.ts'
import { runOrreryCli, spawnOrreryCli } from '../support/build.ts'
import { runCommand } from '../support/run-command.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'
import { isThoroughTestRun } from '../support/test-scope.ts'

const folder = createSuiteFolder('orrery-cli-')

/** Creates a folder of files for `--code`. */
function folderWith(name: string, files: Readonly<Record<string, string>>): string {
  const directory = path.join(folder, name)
  mkdirSync(directory, { recursive: true })
  writeFiles(directory, files)
  return directory
}
const shipped = (file: string) => readFileSync(path.join(repositoryRoot, 'patterns', file), 'utf8')

test('--set accepts the ID and the alias of a parameter, and JSON output has the ID', async () => {
  const run = async (setting: string) => {
    const { out, error } = await runCommand('run', 'rate-limiting', '--set', setting, '--json')
    const { knobs, fingerprint } = JSON.parse(out)
    return { knobs, fingerprint, error }
  }
  const withAlias = await run('maxInFlight=15')
  expect(withAlias).toMatchObject({ knobs: { inside: 15 }, error: '' })
  expect(await run('inside=15')).toEqual(withAlias)
})

describe('list', () => {
  test('describes each lab with --json', async () => {
    const { code, out, error } = await runCommand('list', '--json')
    expect({ code, error }).toEqual({ code: 0, error: '' })
    const labs = JSON.parse(out) as Record<string, unknown>[]
    const ids = labs.map(({ id }) => id)
    expect(ids).toEqual(
      expect.arrayContaining(['load-balancer', 'transactional-outbox', 'circuit-breaker']),
    )
    expect(ids).not.toContain('_template')
    for (const lab of labs) {
      expect(lab).toEqual({
        id: expect.any(String),
        title: expect.any(String),
        chapter: expect.any(String),
        summary: expect.any(String),
        variants: expect.arrayContaining(['pattern']),
        scenarios: expect.any(Array),
        knobs: expect.any(Array),
        checks: expect.any(Array),
      })
    }
    const [balancer] = labs.filter(({ id }) => id === 'load-balancer')
    expect(balancer!.knobs).toContainEqual(
      expect.objectContaining({ id: 'rate', unit: '1/s', min: 20, max: 180, default: 40 }),
    )
    expect(balancer!.checks).toContainEqual({
      id: expect.stringMatching(/^[a-z0-9-]+$/),
      name: expect.stringMatching(/./),
      kind: expect.stringMatching(/^(always|sometimes|eventually)$/),
    })
  })

  test('prints chapters and labs without color to a pipe', async () => {
    const { code, out } = await runCommand('list')
    expect(code).toBe(0)
    expect(out).toMatch(/^Traffic\n {2}load-balancer {2}/m)
    expect(out).not.toContain('\x1b')
  })
})

describe('run', () => {
  test('prints the same JSON object for the same run, except for its duration', {
    tags: 'slow',
  }, async () => {
    const args = ['run', 'circuit-breaker', '--seed', '7', '--json']
    const [first, second] = await Promise.all([runOrreryCli(...args), runOrreryCli(...args)])
    expect([first.code, second.code, first.error]).toEqual([0, 0, ''])
    const { wallMs, ...result } = JSON.parse(first.out)
    expect(Object.keys({ wallMs, ...result })).toEqual(
      expect.arrayContaining([
        ...['lab', 'variant', 'scenario', 'seed', 'host', 'fingerprint', 'virtualMs', 'wallMs'],
        ...['events', 'truncated', 'checks', 'metrics', 'tables', 'error'],
      ]),
    )
    expect(result).toMatchObject({
      lab: 'circuit-breaker',
      variant: 'pattern',
      seed: 7,
      host: 'simulation',
      fingerprint: expect.stringMatching(/^[0-9a-f]{64}$/),
      truncated: false,
      error: null,
    })
    expect(Object.keys(result.checks[0])).toEqual(
      expect.arrayContaining(['name', 'kind', 'held', 'witness']),
    )
    const { wallMs: _, ...again } = JSON.parse(second.out)
    expect(again).toEqual(result)
    const other = JSON.parse((await runCommand(...args.with(3, '8'))).out)
    expect(other.fingerprint).not.toBe(result.fingerprint)
  })

  test('prints the trace, checks, latencies, fingerprint, and the command that repeats the run', async () => {
    const { code, out, error } = await runCommand(
      'run',
      'transactional-outbox',
      '--variant',
      'naive',
    )
    expect(code).toBe(0)
    expect(out).not.toContain('\x1b')
    const lines = out.split('\n')
    expect(lines[0]).toMatch(/^Transactional outbox · naive · [\w-]+ · seed 1$/)
    const head = lines.findIndex((line) => line.startsWith('Trace around event '))
    expect(head).toBeGreaterThan(0)
    const rows = lines.slice(head + 1, lines.indexOf('', head + 1))
    expect(rows.length).toBeGreaterThan(3)
    expect(rows.length).toBeLessThanOrEqual(40)
    for (const row of rows) expect(row).toMatch(/^ +\d+\.\d{3} ms {2}\S+ +\w+/)
    expect(out).toMatch(/^History of o-505\n.*committed: \+ orders id: 'o-505'.*order crashes/ms)
    expect(out).toMatch(/^Checks\n/m)
    expect(out).toMatch(/^ {2}✗ failed +(always|eventually) /m)
    expect(out).toMatch(/^Latency \(ms\) +count +rate\/s +P50 +P95 +P99 +P99\.9 +max$/m)
    const fingerprint = /^fingerprint {2}([0-9a-f]{64})$/m.exec(out)![1]
    const again = /^reproduce {4}npm run orrery -- (.*)$/m.exec(out)![1]!
    const repeated = await runCommand(...again.split(' '), '--json')
    expect(JSON.parse(repeated.out).fingerprint).toBe(fingerprint)
    // Without a terminal, at most one progress line is printed.
    expect(error.split('\n').length).toBeLessThanOrEqual(2)
  })

  test('prints one line for each event with --watch', async () => {
    const args = ['run', 'circuit-breaker', '--seed', '3']
    const [watched, result] = await Promise.all([
      runCommand(...args, '--watch'),
      runCommand(...args, '--json'),
    ])
    const rows = watched.out.split('\n').filter((line) => /^ +\d+\.\d{3} ms {2}/.test(line))
    const { events, fingerprint } = JSON.parse(result.out)
    expect(rows).toHaveLength(events)
    expect(watched.out).toContain(fingerprint)
  })

  test('changes the run with --set and --fault', async () => {
    const fault = JSON.stringify({ kind: 'crash', target: 'server#1', when: { atMs: 3_000 } })
    const args = ['run', 'load-balancer', '--json']
    const fingerprints = await Promise.all(
      [[], ['--set', 'rate=50'], ['--fault', fault]].map(async (more) => {
        const { code, out } = await runCommand(...args, ...more)
        expect(code).toBe(0)
        return JSON.parse(out).fingerprint
      }),
    )
    expect(new Set(fingerprints).size).toBe(3)
  })
})

describe('run --code', () => {
  const lab = 'circuit-breaker'
  const service = shipped(`${lab}/services/payments.ts`)

  test('reads edited files from a folder or from its services/ subfolder', async () => {
    const edited = `${service}\n// edited\nawait Promise.resolve()\n`
    const flat = folderWith('flat', { 'payments.ts': edited, 'README.md': 'mine' })
    const deep = folderWith('deep', { 'services/payments.ts': edited, 'lab.ts': 'not looked at' })
    const fingerprints = await Promise.all(
      [flat, deep].map(async (code) => {
        const { code: exit, out } = await runCommand('run', lab, '--code', code, '--json')
        expect(exit).toBe(0)
        return JSON.parse(out).fingerprint
      }),
    )
    expect(fingerprints[0]).toBe(fingerprints[1])
  })

  test('reproduces the shipped run from a copy of the shipped files', async () => {
    const copy = path.join(folder, 'copy')
    cpSync(path.join(repositoryRoot, 'patterns', lab), copy, { recursive: true })
    const [own, own2] = await Promise.all([
      runCommand('run', lab, '--json'),
      runCommand('run', lab, '--code', copy, '--json'),
    ])
    expect(JSON.parse(own2.out).fingerprint).toBe(JSON.parse(own.out).fingerprint)
  })

  test('exits with 1 and reports the file and line of a compile error in text and JSON', async () => {
    const broken = folderWith('broken', { 'payments.ts': `${service}\nconst a: = 1\n` })
    const line = service.split('\n').length + 1
    const result = await runCommand('run', lab, '--code', broken)
    expect(result.code).toBe(1)
    expect(result.error).toMatch(new RegExp(`payments\\.ts:${line}`))
    const { code, out } = await runCommand('run', lab, '--code', broken, '--json')
    expect(code).toBe(1)
    expect(JSON.parse(out).error).toMatchObject({
      code: 'syntax',
      file: expect.stringMatching(/payments\.ts$/),
      line,
    })
  })
})

describe('note', () => {
  test('prints the event of each link and the run of each number, and tries other seeds', {
    tags: 'slow',
  }, async () => {
    const { code, out } = await runCommand('note', 'circuit-breaker', '--seeds', '1')
    expect(code).toBe(0)
    expect(out).toMatch(
      /\[the breaker opens\]\(@breaker=open\) {2}outage, pattern, seed 1\n +event [\d,]+ /,
    )
    expect(out).toMatch(/\[5\]\(=failures\) {2}outage, pattern, seed 1\n/)
    expect(out).toMatch(/\n\d+ links in circuit-breaker\/note.md, 0 wrong\.\n/)
    expect(out).toMatch(/\n\d+ links in circuit-breaker\/cards.md, 0 wrong\.\n/)
    expect(out).toMatch(/\n\d+ links in resources\/courses\/large-scale-systems\/\S+, 0 wrong\.\n$/)
  })
})

describe('a usage error exits with 2 and prints one line to stderr', () => {
  const empty = () => folderWith('empty', { 'notes.txt': '' })
  const foreign = () => folderWith('foreign', { 'chekout.ts': '' })
  test.each<[string, () => string[], RegExp]>([
    ['no command', () => [], /^Missing command: the valid values are list, run, .*and \w+\.$/],
    [
      'an unknown lab',
      () => ['run', 'load-balancr'],
      /^Unknown lab "load-balancr": the valid values are .*load-balancer.* Did you mean load-balancer\?$/,
    ],
    [
      'a missing lab folder',
      () => ['run', './no/such-lab'],
      /^The folder .\/no\/such-lab does not exist/,
    ],
    [
      'an unknown variant',
      () => ['run', 'load-balancer', '--variant', 'naiv'],
      /^Unknown variant "naiv": the valid values are pattern, layer-4 and naive\. Did you mean naive\?$/,
    ],
    [
      'an unknown scenario',
      () => ['run', 'load-balancer', '--scenario', 'server-dead'],
      /^Unknown scenario "server-dead": the valid values are server-dies, .* Did you mean server-dies\?$/,
    ],
    [
      'an unknown parameter',
      () => ['run', 'load-balancer', '--set', 'rat=5'],
      /^Unknown parameter "rat": the valid values are algorithm, .* Did you mean rate\?$/,
    ],
    [
      'a value out of range',
      () => ['sweep', 'load-balancer', '--set', 'rate=500'],
      /^rate must be a number from 20 to 180 1\/s, but it is "500"\.$/,
    ],
    [
      'a value that is not a number',
      () => ['run', 'load-balancer', '--set', 'rate=fast'],
      /^rate must be a number from 20 to 180 1\/s, but it is "fast"\.$/,
    ],
    [
      'an option that is not offered',
      () => ['run', 'load-balancer', '--set', 'algorithm=random'],
      /^algorithm must be round-robin, weighted, session-affinity or least-connections, but it is "random"\.$/,
    ],
    [
      'an unknown option',
      () => ['sweep', 'load-balancer', '--seed', '1', '--watch'],
      /^Unknown option --watch for sweep/,
    ],
    [
      'a folder without services',
      () => ['run', 'circuit-breaker', '--code', empty()],
      /contains no service file of circuit-breaker\. Its service files are checkout\.ts and payments\.ts\.$/,
    ],
    [
      'a folder with a file that is not a service',
      () => ['run', 'circuit-breaker', '--code', foreign()],
      /^circuit-breaker has no service file chekout\.ts: .* Did you mean checkout\.ts\?$/,
    ],
    [
      'a missing folder',
      () => ['run', 'circuit-breaker', '--code', path.join(folder, 'nowhere')],
      /^--code requires a folder, but .* does not exist/,
    ],
    [
      'an output path in a missing folder',
      () => ['trace', 'circuit-breaker', '--format', 'json', '-o', path.join(folder, 'no', 'f')],
      /^Cannot write the file because the folder .* does not exist\.$/,
    ],
  ])('%s', async (_name, args, message) => {
    const { code, out, error } = await runCommand(...args())
    expect({ code, out }).toEqual({ code: 2, out: '' })
    const lines = error.trimEnd().split('\n')
    expect(lines.at(-1)).toMatch(message)
    expect(lines.length).toBe(1)
  })
})

describe('sweep', () => {
  // `npm run test:deep` sweeps all crash points of this lab.
  const sample = ['--crashes', 'calls', '--max', isThoroughTestRun ? '40' : '12']

  test('finds both dual-write failures with --crash-points, and none in the pattern', {
    tags: 'slow',
    timeout: 600_000,
  }, async () => {
    const sweep = async (variant: string) => {
      const args = ['sweep', 'transactional-outbox', '--variant', variant, '--crash-points']
      const { code, out } = await runCommand(...args, ...sample, '--services', 'order', '--json')
      expect(code).toBe(variant === 'pattern' ? 0 : 3)
      return JSON.parse(out)
    }
    const [pattern, naive, first] = [
      await sweep('pattern'),
      await sweep('naive'),
      await sweep('publish-first'),
    ]
    expect(pattern).toMatchObject({ variant: 'pattern', violations: 0, first: null })
    for (const result of [naive, first]) {
      expect(result.schedules).toBe(result.schedules | 0)
      expect(result.violations).toBeGreaterThan(0)
      expect(result.first).toMatchObject({
        seed: 1,
        faults: expect.arrayContaining([expect.objectContaining({ kind: 'crash' })]),
        check: expect.any(String),
        fingerprint: expect.stringMatching(/^[0-9a-f]{64}$/),
      })
    }
    // One variant stores a row without an event, and the other publishes an event without a row.
    expect(Object.keys(naive.byCheck)).not.toEqual(Object.keys(first.byCheck))
  })

  test('prints the seed, fault, event, and a command that reproduces the failure', {
    tags: 'slow',
    timeout: 300_000,
  }, async () => {
    const args = ['sweep', 'transactional-outbox', '--variant', 'naive', '--crash-points']
    const { code, out } = await runCommand(...args, ...sample, '--services', 'order')
    expect(code).toBe(3)
    expect(out).toMatch(/ failed a check$/m)
    expect(out).toMatch(/^ {2}seed {9}1$/m)
    expect(out).toMatch(/^ {2}fault {8}\w+ crashes (before|after|at|right after) /m)
    expect(out).toMatch(/^ {2}event {8}[\d,]+$/m)
    const fingerprint = /^ {2}fingerprint {2}([0-9a-f]{64})$/m.exec(out)![1]
    const again = /^ {2}fingerprint.*\n {2}reproduce {4}npm run orrery -- (.*)$/m.exec(out)![1]!
    const parts = again.match(/'[^']*'|\S+/g)!.map((part) => part.replace(/^'|'$/g, ''))
    const repeated = JSON.parse((await runCommand(...parts, '--json')).out)
    expect(repeated.fingerprint).toBe(fingerprint)
    expect(repeated.checks.some((check: { held: boolean }) => !check.held)).toBe(true)
  })

  test('reports the number and rate of runs with --seeds', async () => {
    const { code, out } = await runCommand('sweep', 'circuit-breaker', '--seeds', '20', '--json')
    expect(code).toBe(0)
    const result = JSON.parse(out)
    expect(result).toMatchObject({
      lab: 'circuit-breaker',
      schedules: 20,
      violations: 0,
      first: null,
    })
    expect(result.perSecond).toBeGreaterThan(0)
  })
})

describe('files', () => {
  test('writes valid trace files and reports when one is replaced', { tags: 'slow' }, async () => {
    const traced = async (format: string) => {
      const file = path.join(folder, `trace.${format}`)
      if (format === 'chrome') writeFileSync(file, 'old contents')
      const { code, out } = await runCommand(
        ...['trace', 'transactional-outbox', '--variant', 'naive', '--format', format, '-o', file],
      )
      expect(code).toBe(0)
      expect(out).toMatch(new RegExp(`^Wrote [\\d,]+ events in ${format} format to `, 'm'))
      expect(out.includes('replaced the existing file')).toBe(format === 'chrome')
      return readFileSync(file, 'utf8')
    }
    const [otlp, metrics, chrome] = await Promise.all(
      ['otlp', 'otlp-metrics', 'chrome'].map(traced),
    )
    expect(validateOtlpJson('traces', otlp!)).toEqual([])
    expect(validateOtlpJson('metrics', metrics!)).toEqual([])
    expect(validateChromeTrace(chrome!)).toEqual([])
    const kinds = listOtlpSpans(JSON.parse(otlp!)).map(({ kind }) => kind)
    expect([...new Set(kinds)].sort()).toEqual([2, 3, 4, 5])
  })

  test('writes the metrics, totals, and final tables with run --csv', async () => {
    const directory = folderWith('csv', { 'metrics.csv': 'old contents' })
    const { code, out, error } = await runCommand(
      'run',
      'transactional-outbox',
      '--json',
      '--csv',
      directory,
    )
    expect(code).toBe(0)
    const { tables, metrics } = JSON.parse(out)
    expect(error).toContain(`files in ${directory}: metrics.csv, totals.csv, `)
    expect(error).toMatch(/replaced metrics\.csv$/m)
    const read = (name: string) => parseStrictCsv(readFileSync(path.join(directory, name), 'utf8'))
    const totals = read('totals.csv').slice(1)
    expect(totals.map(([name]) => name)).toEqual(Object.keys(metrics))
    const [header, ...orders] = read('order.orders.csv')
    expect(header).toContain('id')
    expect(orders).toHaveLength(tables.order.orders.length)
  })
})

describe('early exit', () => {
  test('exits silently when its output pipe is closed', async () => {
    const child = spawnOrreryCli('run', 'load-balancer', '--watch')
    let error = ''
    child.stderr.on('data', (bytes) => {
      error += bytes
    })
    await once(child.stdout, 'data')
    child.stdout.destroy()
    const [code, signal] = await once(child, 'exit')
    expect({ code, signal }).toEqual({ code: 0, signal: null })
    expect(error).not.toMatch(/EPIPE|at .*\.js/)
  })

  test('stops a long run on Ctrl-C and reports the partial result', async () => {
    const endless = folderWith('endless', {
      'payments.ts': `${shipped('circuit-breaker/services/payments.ts')}
import { every } from 'orrery'
every(0.01, () => {})
`,
    })
    const child = spawnOrreryCli('run', 'circuit-breaker', '--watch', '--code', endless)
    child.stdout.resume()
    let error = ''
    child.stderr.on('data', (bytes) => {
      error += bytes
    })
    await once(child.stdout, 'data')
    child.kill('SIGINT')
    const [code] = await once(child, 'exit')
    expect(code).toBe(1)
    expect(error).toMatch(/The run was stopped/)
  })
})

describe('sql', () => {
  test('queries the tables of all services with --json', async () => {
    const query =
      'select count(*) as n, null as none from orders join shipments on order_id = orders.id'
    const { code, out } = await runCommand('sql', 'transactional-outbox', query, '--json')
    expect(code).toBe(0)
    const { columns, rows, at } = JSON.parse(out) as Record<string, unknown>
    expect(columns).toEqual([
      { name: 'n', type: 'bigint' },
      { name: 'none', type: 'text' },
    ])
    expect(rows).toEqual([[17, null]])
    expect(at).toBeGreaterThan(500)
  })

  test('queries one service at a given time as CSV with --service and --at', {
    tags: 'slow',
  }, async () => {
    const args = ['sql', 'transactional-outbox', 'select id, quantity from orders order by id']
    const at = await runCommand(...args, '--service', 'order', '--at', '700ms', '--csv')
    expect(at).toMatchObject({ code: 0, out: 'id,quantity\no-501,3\no-502,1\n' })
    const start = await runCommand(...args, '--service', 'order', '--at', '0', '--csv')
    expect(start).toMatchObject({ code: 0, out: 'id,quantity\n' })
  })

  test('exits with 1 and reports the message and position of a SQL error', async () => {
    const { code, out, error } = await runCommand(
      'sql',
      'transactional-outbox',
      'select nope',
      '--csv',
    )
    expect({ code, out }).toEqual({ code: 1, out: '' })
    expect(error).toBe('Postgres: column "nope" does not exist. (line 1, column 8 of the query)\n')
  })

  test('rejects invalid arguments before the run starts', async () => {
    const service = await runCommand('sql', 'transactional-outbox', 'select 1', '--service', 'ordr')
    expect(service).toMatchObject({ code: 2 })
    expect(service.error).toContain(
      'Unknown service "ordr": the valid values are order and shipping',
    )
    const at = await runCommand('sql', 'transactional-outbox', 'select 1', '--at', 'noon')
    expect(at).toMatchObject({ code: 2 })
    expect(at.error).toContain(
      '--at must be an event number (1204) or a virtual time (300ms), but it is "noon".',
    )
  })
})
