// @module-tag real-time
/** The templates for outside programs test one with only a few settings. */

import { readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { describe, expect, test } from 'vitest'
import type { TemplateName } from '../../workers/cli/args/template.ts'
import type { ProgramSweepReport } from '../../workers/cli/program/create-sweep-report.ts'
import { spawnOrreryCli } from '../support/build.ts'
import { requiresPosix } from '../support/prerequisites.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'
import { createTemplateLab } from './create-template-lab.ts'
import { programsFolder, runProgram, runProgramCommand, selectProgram } from './run-program.ts'

const slow = { tags: ['slow'] }
/** A sweep needs the computer to itself, but single runs mostly wait. */
const single = { ...slow, concurrent: true }

const suiteFolder = createSuiteFolder('orrery-template-test-')
const createLab = (template: TemplateName, changes?: object): string =>
  createTemplateLab(suiteFolder, template, changes)

const receiver = (design: string) => selectProgram('receiver', design)
const sweep = runProgram<ProgramSweepReport>

describe.runIf(requiresPosix())('the settings', { timeout: 120_000 }, () => {
  test('tells the effects of a job apart by all their columns', single, async (context) => {
    const effectsQuery = `select r.id, i.id, '{}'::jsonb from runs r join invoices i on i.run_id = r.id`
    const lab = createLab('job', { effectsQuery })
    const { verdict } = await runProgram(
      context,
      `job='${process.execPath}' invoices.mjs`,
      'run',
      lab,
    )
    expect(verdict).toEqual({ result: 'passed' })
  })

  test.for([
    [{ effectsQuery: 'select event_id from credit' }, 'withheld', /"credit" does not exist/],
    [{ effectsQuery: 'delete from credits returning *' }, 'withheld', /read-only/],
    [{ effectsQuery: 'select id from accounts' }, 'failed', /such as acct_.* may be wrong/],
    [{ effectsQuery: 'select * from credits where false' }, 'failed', /no rows.* may be wrong/],
    [{ route: 'POST /hook' }, 'failed', /POST \/hook got the status 404.* may be wrong/],
    // The trace also has a table with this name.
    [{ effectsQuery: 'select id from public.events;', versionsQuery: null }, 'passed', /./],
    [{ id: '{number}' }, 'passed', /./],
    [
      { effectsQuery: 'select event_id, 1 as event_id, 2 as "0" from credits; -- x' },
      'passed',
      /./,
    ],
  ] as const)('with %j, the result is %s', single, async ([changes, result, text], context) => {
    const lab = createLab('webhook', changes)
    const { verdict } = await runProgram(context, receiver('correct'), 'run', lab)
    expect([verdict.result, JSON.stringify(verdict).replaceAll('\\', '')]).toEqual([
      result,
      expect.stringMatching(text),
    ])
  })
})

describe.runIf(requiresPosix())('sweep --service', { timeout: 400_000 }, () => {
  test('sends one delivery to a program that uses another database', single, async (context) => {
    const lab = createLab('webhook')
    const report = await sweep(context, receiver('other-database'), 'sweep', lab)
    expect(report.verdict).toMatchObject({
      result: 'withheld',
      reason: expect.stringMatching(/did not connect/),
    })
    expect(report.runs).toHaveLength(1)
    expect(report.output.filter(({ text }) => text.startsWith('received'))).toHaveLength(1)
  })

  test('accepts a program that connects after its first response', single, async (context) => {
    const lab = createLab('webhook')
    const { verdict } = await runProgram(context, receiver('connect-late'), 'run', lab)
    expect(verdict.result).toBe('passed')
  })

  test('finds the bug of last-arrival-wins, and names a broken query', slow, async (context) => {
    const lab = createLab('webhook', { effectsQuery: 'select event_id from credit' })
    const report = await sweep(context, receiver('last-arrival-wins'), 'sweep', lab)
    expect(report.verdict).toMatchObject({ failure: { checkId: 'latest-version' } })
    expect(report.runs[report.decisiveRun]!.faults).not.toMatchObject([{ kind: 'crash' }])
    expect(report.notTried[0]).toMatch(/takes effect twice.*"credit" does not exist/)
  })

  test('passes a correct program after a crash around each step', slow, async (context) => {
    const report = await sweep(context, receiver('correct'), 'sweep', createLab('webhook'))
    expect(report.verdict.result).toBe('passed')
    const passed = report.runs.filter(({ result }) => result === 'passed')
    expect(new Set(passed.map(({ seed }) => seed)).size).toBe(5)
    const faults = passed.flatMap(({ faults }) => faults)
    const crashes = faults.flatMap((it) => ('when' in it && 'point' in it.when ? it.when : []))
    for (const side of ['before', 'after'])
      expect(
        crashes.filter((it) => it.side === side && it.nth === 1).map((it) => it.point),
      ).toEqual([
        'query:insert into events',
        'query:insert into credits',
        'query:insert into accounts',
        'commit:transaction on events, credits, accounts',
        'response:POST /webhook',
      ])
    expect(new Set(faults.map(({ kind }) => kind))).toEqual(new Set(['overlap', 'crash', 'pause']))
  })

  test.for([
    ['check-first', 'no-repeated-effect', false],
    ['respond-first', 'no-lost-event', true],
  ] as const)('finds the bug of %s', slow, async ([design, checkId, needsCrash], context) => {
    const seeds = needsCrash ? ['--seeds=1'] : []
    const report = await sweep(context, receiver(design), 'sweep', createLab('webhook'), ...seeds)
    expect(report.verdict).toMatchObject({ result: 'failed', failure: { checkId } })
    const { faults } = report.runs[report.decisiveRun]!
    expect(faults.some(({ kind }) => kind === 'crash')).toBe(needsCrash)
    expect(report.repetitions).not.toBeNull()
  })

  test(
    'finds the bug of claim-alone, with its history if IDs are numbers',
    slow,
    async (context) => {
      const lab = createLab('webhook', { id: '{number}' })
      const file = path.join(lab, 'bug.md')
      const flags = ['--seeds=1', '--report', file]
      const report = await sweep(context, receiver('claim-alone'), 'sweep', lab, ...flags)
      expect(report.verdict).toMatchObject({ failure: { checkId: 'no-lost-event' } })
      expect(report.runs[report.decisiveRun]!.faults).toMatchObject([{ kind: 'crash' }])
      const [, id, history] = /History of (\d+)\n(.*)/s.exec(readFileSync(file, 'utf8'))!
      expect(history).toMatch(new RegExp(`provider → receiver.*id: ${id}\\b`))
      expect(history).toMatch(/receiver#\d crashes.*insert into events.* ⇒ 0 rows/s)
    },
  )

  test('crashes a consumer after its call to another service', slow, async (context) => {
    const program = selectProgram('fulfilment', 'no-key')
    const report = await sweep(context, program, 'sweep', 'dead-letter-queue', '--seeds=1')
    expect(report.verdict.result).toBe('failed')
    const when = { side: 'after', point: 'call:POST /labels' }
    expect(report.runs[report.decisiveRun]!.faults).toMatchObject([{ kind: 'crash', when }])
  })

  test(
    'finds a lease that expires during a pause, and saves the failure',
    slow,
    async (context) => {
      const lab = createLab('job')
      const folder = path.dirname(lab)
      const files = ['-o', path.join(folder, 'bug.orrery'), '--report', path.join(folder, 'bug.md')]
      const report = await sweep(context, selectProgram('job'), 'sweep', lab, '--seeds=1', ...files)
      const because = expect.stringContaining('has 6 effects instead of 3')
      expect(report.verdict).toMatchObject({ result: 'failed', failure: { because } })
      const after = { point: 'commit:insert into runs' }
      expect(report.runs[report.decisiveRun]!.faults).toMatchObject([{ kind: 'pause', after }])
      const markdown = readFileSync(path.join(folder, 'bug.md'), 'utf8')
      expect(markdown).toMatch(/Not met: No work is done twice.*is paused for 3000 ms.*## History/s)
      expect(markdown).not.toContain('job.mjs')

      rmSync(lab, { recursive: true })
      const { out } = await runProgramCommand(folder, 'replay', 'bug.orrery', '--approve-code')
      expect(out).toMatch(/identical.*has 6 effects instead of 3.*History of 2026-01-01/s)
      const readHistory = (text: string) => /History of[^`]*/.exec(text)![0].trim().split(/\s+/)
      expect(readHistory(out)).toEqual(readHistory(markdown))
    },
  )

  test('stops at Ctrl-C, and says what it has not tried', slow, async () => {
    const service = `receiver='${process.execPath}' '${programsFolder}/receiver.mjs'`
    const child = spawnOrreryCli('sweep', createLab('webhook'), '--service', service)
    let out = ''
    child.stdout.on('data', (text) => (out += text))
    child.stderr.on('data', (text) => /Run 2 of/.test(text) && child.kill('SIGINT'))
    expect(await new Promise((resolve) => child.on('close', resolve))).toBe(1)
    expect(out).toMatch(/Not tried\s+- \d+ of \d+ runs, because the sweep was stopped.*no verdict/s)
  })
})

describe.runIf(requiresPosix())('the template api', { timeout: 400_000 }, () => {
  const api = (design: string) => `api='${process.execPath}' transfers.mjs ${design}`

  test.for([
    ['correct', {}, 'passed', /./],
    ['no-deduplication', {}, 'failed', /took effect \d times/],
    ['no-deduplication', { effectsQuery: null }, 'passed', /./],
    ['commit-refusal', {}, 'failed', /was refused, but it took effect/],
    ['correct', { refusalStatuses: [] }, 'failed', /status 422.* add it to refusalStatuses/],
    ['correct', { invariants: { a: 'select * from b' } }, 'withheld', /b.* does not exist/],
  ] as const)(
    'judges %s with %j as %s',
    single,
    async ([design, changes, result, text], context) => {
      // Only the first transfers are possible, whatever their order.
      const values = [{ source: 'acct_1', target: 'acct_2', cents: 20 }]
      const lab = createLab('api', { values, ...changes })
      const { verdict } = await runProgram(context, api(design), 'run', lab)
      expect([verdict.result, JSON.stringify(verdict)]).toEqual([
        result,
        expect.stringMatching(text),
      ])
    },
  )

  test('finds a lost update, whose replay needs no lab', slow, async (context) => {
    const lab = createLab('api')
    const file = path.join(path.dirname(lab), 'bug.orrery')
    const report = await sweep(context, api('no-lock'), 'sweep', lab, '-o', file)
    expect(report.verdict).toMatchObject({ failure: { checkId: 'invariant-2' } })
    rmSync(lab, { recursive: true })
    const { out } = await runProgramCommand(suiteFolder, 'replay', file, '--approve-code')
    expect(out).toMatch(/identical.*its query returned the row/s)
  })
})

describe.runIf(requiresPosix())('the template consumer', { timeout: 400_000 }, () => {
  const consumer = (design: string) => `consumer='${process.execPath}' bookings.mjs ${design}`
  const kafka = { destination: { topic: 'payments', partitionKey: '{id}' } }

  test.for([
    ['correct', { destination: { exchange: 'billing', routingKey: 'paid' } }, 'passed', /./],
    ['correct', { destination: { queue: 'typo' } }, 'withheld', /Check the destination/],
    ['no-deduplication', {}, 'failed', /took effect \d times/],
    ['requeue', {}, 'failed', /still being retried/],
    ['never-reject', {}, 'failed', /neither acknowledged nor rejected/],
    ['discard', {}, 'failed', /never reached payments.dead/],
    ['discard', { deadLetters: null }, 'passed', /./],
    ['correct --kafka', kafka, 'passed', /./],
    ['requeue --kafka', kafka, 'failed', /the failing message/],
  ] as const)(
    'judges %s with %j as %s',
    single,
    async ([design, changes, result, text], context) => {
      const lab = createLab('consumer', changes)
      const { verdict } = await runProgram(context, consumer(design), 'run', lab)
      expect([verdict.result, JSON.stringify(verdict)]).toEqual([
        result,
        expect.stringMatching(text),
      ])
    },
  )

  test('finds a message that a crash loses', slow, async (context) => {
    const lab = createLab('consumer', { failingPayload: null })
    const report = await sweep(context, consumer('acknowledge-first'), 'sweep', lab, '--seeds=1')
    expect(report.verdict).toMatchObject({ failure: { checkId: 'no-lost-message' } })
    expect(report.runs[report.decisiveRun]!.faults).toMatchObject([{ kind: 'crash' }])
  })
})
