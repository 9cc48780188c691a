/** Compares grading with assistants, and with remembered results, with grading in a new process. */
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import type { ExerciseSubmission } from '../../app/model/protocol/exercise-types.ts'
import type { SharedGradingRun } from '../../app/model/protocol/lab-process-messages.ts'
import { buildAnswerCode } from '../../app/simulation/judging/exercise/exercise-files.ts'
import { createSupervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { createRealSupervisor } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { sampleEvery } from '../support/test-scope.ts'

const fork = createLabProcessForker(path.join(repositoryRoot, 'out/workers/lab.process.js'), 'cold')
/** This supervisor keeps no process, so nothing is remembered between its jobs. */
const isolated = createRealSupervisor(0, 0)
/** With this clock, every submission appears slow enough for assistants. */
const clock = { ...systemClock, now: () => 1_000 * systemClock.now() }
const parallel = createSupervisor({ fork, clock, spares: 0, keep: 3 })
/** The next grading job of `supplied` receives these results before its first run ends. */
let suppliedRuns: SharedGradingRun[] = []
const supplied = createSupervisor({
  clock: systemClock,
  spares: 0,
  fork: () => {
    const child = fork()
    return {
      ...child,
      send: (command) => {
        child.send(command)
        for (const result of suppliedRuns.splice(0)) child.send({ ...result, run: command.run })
      },
    }
  },
})
afterAll(() => {
  for (const supervisor of [isolated, parallel, supplied]) supervisor.close()
})

async function collectSharedRuns(spec: ExerciseSubmission): Promise<SharedGradingRun[]> {
  const results: SharedGradingRun[] = []
  for (const index of [0, 1]) {
    await parallel.grade({ ...spec, assists: { index, of: 2 } }, (report) => {
      if (report.type === 'shared-run') results.push(report)
    }).done
  }
  return results
}

/** Returns the verdict, after confirming that it does not depend on who executes the runs. */
async function gradeEveryWay(spec: ExerciseSubmission) {
  const { verdict } = await isolated.grade(spec).done
  expect((await parallel.grade({ ...spec, processes: 3 }).done).verdict).toEqual(verdict)
  suppliedRuns = await collectSharedRuns(spec)
  const answerRuns = new Set(
    suppliedRuns.map(({ key }) => key).filter((key) => /^answer/.test(key)),
  )
  expect((await supplied.grade(spec).done).verdict).toEqual(verdict)
  return { ...verdict, sharedCount: answerRuns.size }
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

test('assistants execute every run of a correct answer', async () => {
  const { sharedCount, ...verdict } = await gradeEveryWay(submit('return 1 + 1'))
  expect(verdict).toMatchObject({ error: null, solved: true, runs: sharedCount })
  expect((await supplied.grade(submit('return 2')).done).verdict).toEqual(verdict)
})

test.each([
  ['fails too', 'return knob("step") < 2 ? 2 : 10 * knob("step")'],
  ['never ends', 'while (knob("step") === 3) {}\n  return knob("step") < 2 ? 2 : 20'],
])('reports the first failure if a later run %s', async (_, body) => {
  const { failed } = await gradeEveryWay(submit(body))
  expect(failed).toMatchObject({ knobs: { step: 2 }, seed: 1, because: 'The result was 20.' })
})

test('uses a shared result instead of repeating the run, and only in its own job', async () => {
  suppliedRuns = await collectSharedRuns(submit('return knob("step") === 3 ? 0 : 2'))
  const grade = async () => (await supplied.grade(submit('return 1 + 1')).done).verdict
  expect((await grade()).failed?.because).toBe('The result was 0.')
  expect((await grade()).solved).toBe(true)
})

test('forgets the results of the reference solution when the lab changes', async () => {
  const spec = submit('return 2')
  expect((await supplied.grade(spec).done).verdict.solved).toBe(true)
  const files = {
    ...lab.files,
    'exercises.ts': lab.files['exercises.ts'].replace('!== 2', '!== 3'),
  }
  const { verdict } = await supplied.grade({ ...spec, lab: { ...lab, files } }).done
  expect(verdict.failed?.because).toBe('The result was 2.')
})

test.each(sampleEvery(2, ['load-balancer', 'caching']))(
  'gives the same verdicts in %s',
  { tags: 'slow', timeout: 300_000 },
  async (id) => {
    const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), id)
    const { lab: description, solutions = [] } = await supplied.describe(lab)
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
