/** Compares grading in several processes, and with stored results, with grading in a new one. */

import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { createSupervisor } from '../../app/judge/create-supervisor.ts'
import type { ExerciseSubmission } from '../../app/model/protocol/exercise-types.ts'
import type { LabProcessCommand } from '../../app/model/protocol/lab-process-messages.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { JudgeProgress } from '../../app/model/protocol/task-types.ts'
import { buildAnswerCode } from '../../app/simulation/judging/exercise/exercise-files.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { createRealSupervisor } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { sampleEvery } from '../support/test-scope.ts'

const fork = createLabProcessForker(path.join(repositoryRoot, 'out/workers/lab.process.js'), 'cold')
/** With this clock, every submission appears slow enough for several processes. */
const clock = { ...systemClock, now: () => 1_000 * systemClock.now() }
const commands: LabProcessCommand[] = []
const observeFork = () => {
  const child = fork()
  const send = (command: LabProcessCommand) => void (commands.push(command) && child.send(command))
  return { ...child, send }
}
/** The tests share this supervisor and its store. */
const shared = createSupervisor({ fork: observeFork, clock, spares: 0, keep: 3 })
afterAll(() => shared.close())

/** Returns the verdict, after confirming that it does not depend on who executes the runs. */
async function gradeEveryWay(spec: ExerciseSubmission) {
  const isolated = createRealSupervisor()
  const { verdict } = await isolated.grade(spec).done.finally(() => isolated.close())
  expect((await shared.grade({ ...spec, processes: 3 }).done).verdict).toEqual(verdict)
  expect((await shared.grade(spec).done).verdict).toEqual(verdict)
  return verdict
}

/** Lists the runs that lab processes execute for a submission. */
async function listExecutedRuns(spec: ExerciseSubmission): Promise<RunSpec[]> {
  commands.length = 0
  await shared.grade(spec).done
  return commands.flatMap((command) =>
    'spec' in command && 'seed' in command.spec ? [command.spec as RunSpec] : [],
  )
}

const service = (body: string) => `import { handle, knob, sleep } from 'orrery'
handle('get', async () => {
  await sleep(1)
  ${body}
})
`
const lab = {
  id: 'steps',
  files: {
    'services/shop.ts': service('return 1'),
    'lab.ts': `import { constant, lab, scenario } from 'orrery'
export default lab({
  services: { shop: { restartAfterMs: 10 } },
  knobs: { step: { about: 'Step', default: 0, min: 0, max: 9, step: 1 } },
  scenarios: { steady: scenario({ title: 'Steady', about: 'Requests.', endMs: 500, load: [
    constant({ to: 'shop', method: 'get', rate: 100, count: 10 }) ] }) },
})`,
    'exercises.ts': `import { always, exercise } from 'orrery'
export default [exercise({
  id: 'two', title: 'Return 2', task: 'Return 2.', hint: 'Add 1.', scenario: 'steady',
  editable: ['shop.ts'],
  solution: [{ file: 'shop.ts', find: 'return 1', put: 'return 2' }],
  trials: [{ crashPoints: true }, ...[1, 2, 3].map((step) => ({ knobs: { step } }))],
  check: always('Every result is 2', (run) => {
    const wrong = run.requests().find(({ outcome, result }) => outcome === 'ok' && result !== 2)
    return wrong ? { event: wrong.event, because: 'The result was ' + wrong.result + '.' } : null
  }),
})]`,
  },
}
const submit = (body: string): ExerciseSubmission => {
  return { lab, exercise: 'two', code: { 'shop.ts': service(body) }, explain: true }
}

test('executes no run twice, and those of the reference for only one answer', async () => {
  const verdict = await gradeEveryWay(submit('return 1 + 1'))
  expect(verdict).toMatchObject({ error: null, solved: true })
  expect(await listExecutedRuns(submit('return 1 + 1'))).toEqual([])
  expect(await listExecutedRuns(submit('return 4 / 2'))).toHaveLength(verdict.runs)
})

test('runs the first seed of every trial before any second seed', async () => {
  const seeds = (await listExecutedRuns(submit('return 6 / 3'))).map(({ seed }) => seed)
  expect(seeds.lastIndexOf(1)).toBeLessThan(seeds.indexOf(2))
})

test('reports what has held so far, and how many runs remain', async () => {
  const progress: JudgeProgress[] = []
  await shared.grade(submit('return 8 / 4'), (step) => progress.push(step)).done
  expect(progress[0]).toMatchObject({ done: 0, held: [] })
  expect(progress[1]!.held).toContain('Every result is 2.')
  expect(progress[1]!.total).toBeGreaterThan(20)
  expect(progress.at(-1)!.total - progress.at(-1)!.done).toBe(1)
})

test('no longer reports a requirement as held once it has failed', async () => {
  const progress: JudgeProgress[] = []
  const answer = submit('return knob("step") < 3 ? 2 : 7')
  await shared.grade(answer, (step) => progress.push(step)).done
  const requirement = 'This also holds in other scenarios and under further faults.'
  expect(progress.flatMap(({ held }) => held)).toContain(requirement)
  expect(progress.at(-1)!.held).toEqual(['Every result is 2.'])
})

test('keeps the failed run for the window', async () => {
  const { 0: trial, 1: traced, length } = await listExecutedRuns(submit('return 3'))
  expect([length, trial!.history, traced!.history]).toEqual([2, undefined, true])
  commands.length = 0
  const { result } = await shared.run(traced!).done
  expect([result.checks[0]!.witness!.because, commands]).toEqual(['The result was 3.', []])
})

test.each([
  ['fails too', 'return knob("step") < 2 ? 2 : 10 * knob("step")'],
  ['never ends', 'while (knob("step") === 3) {}\n  return knob("step") < 2 ? 2 : 20'],
])('reports the first failure if a later run %s', async (_, body) => {
  const { failed } = await gradeEveryWay(submit(body))
  expect(failed).toMatchObject({ knobs: { step: 2 }, seed: 1, because: 'The result was 20.' })
})

test('forgets the results of the reference solution when the lab changes', async () => {
  const spec = submit('return 2')
  expect((await shared.grade(spec).done).verdict.solved).toBe(true)
  const files = {
    ...lab.files,
    'exercises.ts': lab.files['exercises.ts'].replace('!== 2', '!== 3'),
  }
  const { verdict } = await shared.grade({ ...spec, lab: { ...lab, files } }).done
  expect(verdict.failed?.because).toBe('The result was 2.')
})

test.each(sampleEvery(2, ['load-balancer', 'caching']))(
  'gives the same verdicts in %s',
  { tags: 'slow', timeout: 300_000 },
  async (id) => {
    const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), id)
    const { lab: description, solutions = [] } = await shared.describe(lab)
    const exercise = description!.exercises.find(({ level }) => level === 'extension')!
    const { edits, wrong } = solutions.find((solution) => solution.exercise === exercise.id)!
    const results: boolean[] = []
    for (const answer of [edits, wrong.at(-1)!.edits]) {
      const code = buildAnswerCode(lab.files, exercise, answer)
      results.push(
        (await gradeEveryWay({ lab, exercise: exercise.id, code, explain: true })).solved,
      )
    }
    expect(results).toEqual([true, false])
  },
)
