/** What every lab's exercises have to fulfil: they are judged as a reader's answers are. */
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { editedFiles } from '../../app/exercise/edits.ts'
import { failureIn, suspendedFor } from '../../app/exercise/failure.ts'
import { isReached } from '../../app/exercise/targets.ts'
import { servicesOf } from '../../app/lab/lab-files.ts'
import type { ExerciseVerdict } from '../../app/protocol/exercise.ts'
import type { Edit, Exercise } from '../../app/sdk/orrery.d.ts'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import { labIds, readLabFiles } from '../../workers/read-labs.ts'
import { canRun, isOnServer } from '../fixtures/server.ts'
import { build, realSupervisor } from '../support/build.ts'
import { eventsFor } from '../support/event-budget.ts'
import { allWrong, findingsKept, isDeep, programsOf } from '../support/result-cache.ts'
import { root } from '../support/source-files.ts'

const folder = path.join(root, 'patterns')
const holds = findingsKept(import.meta.url)

let supervisor: Supervisor
beforeAll(() => {
  build()
  supervisor = realSupervisor(0, 1, 2_000)
})
afterAll(() => supervisor.close())

/** The verdict in a line: what a reader is told. */
function told({ solved, failed, error }: ExerciseVerdict): string {
  if (solved) return 'solved'
  if (failed === null) return `error: ${error?.message}`
  const { scenario, seed, check, because } = failed
  return `${scenario}, seed ${seed}: ${check}: ${because}`
}

/** Targets that a solution misses, or by which it cannot be measured. */
function missed({ targets = [] }: Exercise, { measured }: ExerciseVerdict): string[] {
  return targets.flatMap(({ title }) => {
    const found = measured.find((it) => it.title === title)
    return found && isReached(found) ? [] : [`its solution misses “${title}”: ${found?.value}`]
  })
}

/** Files with the edits made; null where others have taken their place. */
function fitting(code: Readonly<Record<string, string>>, edits: readonly Edit[]) {
  try {
    return editedFiles(code, edits)
  } catch {
    return null
  }
}

const ids = ['_template', ...labIds(folder)]

describe.each(ids.filter((id) => canRun(readLabFiles(folder, id))))('%s', (id) => {
  const lab = readLabFiles(folder, id)
  const files = programsOf(lab)
  let exercises: readonly Exercise[]
  beforeAll(async () => {
    const module = (await import(path.join(folder, id, 'exercises.ts'))) as { default: Exercise[] }
    exercises = module.default
  })

  const judged = async (
    { id: exercise, variant = 'pattern', solution }: Exercise,
    edits: readonly Edit[],
  ) => {
    const services = servicesOf(lab.files, variant)!
    const code = editedFiles(services, edits)
    // What is wrong is refused by the first run that shows it.
    const enoughEvents =
      edits === solution ? eventsFor('solution', services, isOnServer(lab)) : undefined
    return (await supervisor.judge({ lab, exercise, code, enoughEvents }).done).verdict
  }

  test('each exercise has two wrong answers, a hint, and an answer to its question', () => {
    const incomplete = exercises.filter(({ wrong = [], hint = '', answer = '' }) => {
      return wrong.length < 2 || hint === '' || answer === ''
    })
    expect(incomplete.map((exercise) => exercise.id)).toEqual([])
  })

  test('an exercise sets targets, and leaves the way open', () => {
    expect(exercises.flatMap(({ targets = [] }) => targets)).not.toEqual([])
  })

  holds('who has solved the exercises before it can solve it in the same code', files, async () => {
    const tries: { exercise: Exercise; code: Readonly<Record<string, string>> }[] = []
    let code = servicesOf(lab.files, 'pattern')!
    for (const exercise of exercises) {
      const edited = fitting(code, exercise.solution)
      if (edited === null || (exercise.variant ?? 'pattern') !== 'pattern') continue
      code = { ...code, ...edited }
      tries.push({ exercise, code })
    }
    const { scenarios } = (await supervisor.describe(lab)).lab!
    return allWrong(tries.slice(1), async ({ exercise, code }) => {
      const { id, scenario, knobs = {} } = exercise
      if (isDeep) {
        const { verdict } = await supervisor.judge({ lab, exercise: id, code }).done
        return verdict.solved ? [] : [`${id}: ${told(verdict)}`]
      }
      // One run shows what solutions do to one another; by itself each is judged by all its runs.
      const seed = exercise.seed ?? scenarios.find((it) => it.id === scenario)!.seed
      const spec = { lab, variant: 'pattern', scenario, seed, knobs, code, exercise: id }
      const { checks, error } = (await supervisor.run(spec).done).result
      const failure = failureIn(exercise, suspendedFor(exercises, exercise), scenario, checks)
      if (error === null && failure === null) return []
      return [`${id}: ${error?.message ?? `${failure?.check}: ${failure?.because}`}`]
    })
  })

  holds(
    'as shipped it is unsolved, by its solution solved, and wrong answers are told why',
    files,
    async () => {
      const tries = exercises.flatMap((exercise) => [
        { exercise, name: 'as shipped', edits: [], expected: /^(?!error|solved)/ },
        { exercise, name: 'its solution', edits: exercise.solution, expected: /^solved$/ },
        ...(exercise.wrong ?? []).map(({ title, edits, told: help }) => {
          return { exercise, name: title, edits, expected: help }
        }),
      ])
      return allWrong(tries, async ({ exercise, name, edits, expected }) => {
        const verdict = await judged(exercise, edits)
        const said = told(verdict)
        const isRight =
          typeof expected === 'string'
            ? verdict.failed?.because.includes(expected)
            : expected.test(said)
        if (!isRight) return [`${exercise.id}, ${name}: ${said} (expected: ${expected})`]
        if (verdict.solved) return missed(exercise, verdict)
        const { measured } = verdict
        const isThere = measured.length === exercise.targets?.length && measured.every(isReached)
        return edits.length === 0 && isThere ? [`${exercise.id}: as shipped it is on target`] : []
      })
    },
  )
})
