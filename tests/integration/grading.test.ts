/** Tests grading, from the submitted files to the run that fails. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, test } from 'vitest'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import type { ExerciseSubmission } from '../../app/model/protocol/exercise-types.ts'
import { applyExerciseEdits } from '../../app/simulation/judging/exercise/apply-edits.ts'
import { readOutboxLab } from '../fixtures/read-outbox-lab.ts'
import { runCommand } from '../support/run-command.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

const lab = readOutboxLab()
const exercise = 'publish-holds'

/** Returns the reference solution with `statement` inserted before `anchor`. */
const insertBefore = (anchor: string, statement: string) =>
  applyExerciseEdits(resolveVariantFiles(lab.files, 'pattern')!, [
    { file: 'order.ts', find: anchor, put: `${statement}\n${anchor}` },
  ])
const insertHeldEvent = (client: string) => `if (order.quantity >= 3)
  await ${client}.query('insert into outbox (topic, payload) values ($1, $2)', ['order.held', order])`
/**
 * This wrong answer writes the second event after the transaction, so a crash can occur between the
 * two.
 */
const code = insertBefore('  return { accepted', insertHeldEvent('db'))

const grade = async (more: Partial<ExerciseSubmission> = {}) =>
  (await supervisor.grade({ lab, exercise, code, ...more }).done).verdict

test('reports a failed run that can be reproduced exactly', async () => {
  // The first run passes. In the second, the process crashes after the third commit.
  const { solved, runs, failed, variant, error } = await grade()
  expect([solved, runs, variant, error]).toEqual([false, 2, 'pattern', null])
  const { check, because, event, problem, ...schedule } = failed!
  expect(because).toMatch(/^o-\d+ is stored, but was never held$/)
  expect(problem).toBeNull()
  const again = await supervisor.run({ lab, variant, code, exercise, ...schedule }).done
  expect(again.result.checks[0]).toMatchObject({ name: check, witness: { event, because } })
})

test('an exercise without editable lets the answer change every file of its variant', async () => {
  const { lab: description, solutions = [] } = await supervisor.describe(lab)
  const files = resolveVariantFiles(lab.files, 'pattern')!
  expect(description!.exercises[1]!.editable).toEqual(Object.keys(files))
  const { exercise, edits } = solutions[1]!
  const code = applyExerciseEdits(files, edits)
  expect((await grade({ exercise, code, scope: 'declared-trials' })).solved).toBe(true)
})

test('runs each trial at least once when the event budget is exhausted', async () => {
  const submission = { code: insertBefore("  })\n  metric.count('stored')", insertHeldEvent('tx')) }
  const abbreviated = await grade({ ...submission, enoughEvents: 1 })
  expect([abbreviated.solved, abbreviated.runs]).toEqual([true, 8])
  expect(abbreviated.trials!.map(({ state }) => state)).not.toContain('unfinished')
  // The exercise has one trial in addition to its scenario.
  expect((await grade({ ...submission, scope: 'declared-trials' })).runs).toBe(2)
})

test('a scope repeats only the run that rejects an answer', async () => {
  const { failed, trials, runs } = await grade({})
  const trial = trials!.find(({ state }) => state === 'failed')!.name
  const scoped = await grade({ scope: { trial, scenario: failed!.scenario, seed: failed!.seed } })
  expect(runs).toBeGreaterThan(1)
  expect(scoped).toMatchObject({ failed, runs: 1 })
})

test('finds the failure by crashing at each call site and reports that crash', async () => {
  const exercises = lab.files['exercises.ts']!.replace(
    /trials: \[\{ faults: .*crash\('order'\).*/,
    () => 'trials: [{ crashPoints: true }],',
  )
  const { solved, runs, failed } = await grade({
    lab: { ...lab, files: { ...lab.files, 'exercises.ts': exercises } },
  })
  expect(solved).toBe(false)
  expect(runs).toBeLessThan(60)
  expect(failed).toMatchObject({ withoutScenarioFaults: true, seed: 1 })
  expect(failed!.faults).toMatchObject([
    { kind: 'crash', target: 'order', when: { side: 'after' } },
  ])
})

test('reports a source location instead of a verdict for code that does not run', async () => {
  const wrong = { 'order.ts': `${code['order.ts']}\nconst = 1` }
  const { solved, runs, failed, error } = await grade({ code: wrong })
  expect([solved, runs, failed]).toEqual([false, 0, null])
  expect(error).toMatchObject({ code: 'syntax', file: 'order.ts' })
  const boot = await grade({
    code: { 'order.ts': "import { sleep } from 'orrery'\nawait sleep(1e9)" },
  })
  expect(boot.failed).toMatchObject({ scenario: 'crash-between', seed: 1, check: null })
  expect(boot.error?.message).toMatch(/^order never became ready/)
  expect((await grade({ exercise: 'gone' })).error?.message).toMatch(
    /has no exercise 'gone'\. Available exercises: tidy/,
  )
})

test('reports a submission that hangs or is stopped', async () => {
  const hung = await grade({
    code: {
      'order.ts': "import { handle } from 'orrery'\nhandle('placeOrder', () => { for (;;) {} })",
    },
  })
  expect(hung.error?.message).toMatch(/^Possible infinite loop at line 2/)
  const work = supervisor.grade({ lab, exercise, code: insertBefore('  return { accepted', '') })
  work.stop()
  expect((await work.done).verdict.error?.code).toBe('stopped')
})

test('grades a submission and shows the hint and solution on the command line', {
  tags: 'slow',
}, async () => {
  const answer = mkdtempSync(path.join(tmpdir(), 'orrery-answer-'))
  writeFileSync(path.join(answer, 'order.ts'), code['order.ts']!)
  const args = ['exercise', path.join(repositoryRoot, 'tests/fixtures', lab.id), exercise]
  const verdict = await runCommand(...args, '--code', answer)
  expect(verdict).toMatchObject({
    code: 3,
    out: expect.stringContaining('was never held'),
  })
  const again = /npm run orrery -- (run .*)/.exec(verdict.out)![1]!
  expect(again).toMatch(/--scenario crash-between --seed 1 --exercise publish-holds/)
  const json = await runCommand(...args, '--code', answer, '--json')
  expect(JSON.parse(json.out)).toMatchObject({ solved: false, runs: 2, failed: { seed: 1 } })
  rmSync(answer, { recursive: true })
  expect((await runCommand(...args, '--hint')).out).toMatch(/the topic is a column/)
  const solution = await runCommand(...args, '--solution')
  expect(solution.out).toMatch(/^order\.ts:\d+\n {2}.*\n {2}.*\n\+ {5}if \(quantity >= 3\) \{\n/)
  expect(solution.out).toMatch(/Both events commit with the order/)
})

test('lets a SQL check read the metric totals of its run', async () => {
  const checks = lab.files['checks.ts']!.replace(
    'export default [',
    () => `export default [
  always('totals', sql\`
    select 1 as event, name || ' ' || count as because from metrics where name = 'order.placeOrder'\`),`,
  )
  const own = {
    ...lab,
    files: { ...lab.files, 'checks.ts': `import { always, sql } from 'orrery'\n${checks}` },
  }
  const spec = { lab: own, variant: 'naive', scenario: 'bad-order', seed: 1, knobs: {} }
  const { result } = await supervisor.run(spec).done
  const stored = result.metrics['order.placeOrder']!.count
  expect(stored).toBeGreaterThan(10)
  expect(result.checks[0]).toMatchObject({
    name: 'totals',
    judged: true,
    witness: { because: `order.placeOrder ${stored}` },
  })
})

test.each([
  'select m.* from messages m',
  'select to_jsonb(m) as whole from messages m',
  'select d from messages m(a, b, c, d)',
])('provides the columns that a SQL check does not name: %s', async (query) => {
  const checks = `import { always, sql } from 'orrery'
export default [
  always('named', sql\`select event, kind from messages order by event limit 1\`),
  always('unnamed', sql\`select one::text as because from (${query} limit 1) one\`),
]`
  const { 'exercises.ts': _, ...files } = lab.files
  const own = { ...lab, files: { ...files, 'checks.ts': checks } }
  const spec = { lab: own, variant: 'pattern', scenario: 'bad-order', seed: 1, knobs: {} }
  const { result } = await supervisor.run(spec).done
  expect(result.checks).toMatchObject([
    { judged: true, witness: { because: 'kind = call' } },
    { judged: true, witness: { because: expect.stringContaining('placeOrder') } },
  ])
})
