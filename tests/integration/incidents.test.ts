/** Tests incidents, and the exercises that have their own system. */

import { expect, test } from 'vitest'
import { createReplay, labHasChanged } from '../../app/analysis/replay/replay-format.ts'
import { verifyLab } from '../../app/content/verify/verify-lab.ts'
import { resolveVariantFiles, validateLabFolder } from '../../app/model/lab/lab-files.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import { sourceAnalyzer } from '../../workers/mutation/source-analyzer.ts'
import { createFixtureLab, createService } from '../fixtures/verify-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const folder = 'exercises/wrong-price'
const plainLab: LabFiles = {
  id: 'shop',
  files: {
    ...createFixtureLab({
      code: { api: "handle('get', () => call('prices', 'get'))", prices: "handle('get', () => 1)" },
      checks: "always('the lesson', () => ({ because: 'It never holds.' }))",
    }),
    'services/lib/unused.ts': 'export const unused = 1',
  },
}

/** `fields` override those of `incident`. */
function createLab(fields = ''): LabFiles {
  const files = {
    [`${folder}/lab.ts`]: `import { constant, lab } from 'orrery'
      const load = [constant({ to: 'api', method: 'get', rate: 10, untilMs: 300 })]
      export default lab({
        services: { api: {}, prices: {}, feed: {} },
        scenarios: { monday: { title: 'Monday', about: '', endMs: 500, load } },
      })`,
    [`${folder}/services/prices.ts`]: createService("handle('get', () => call('feed', 'get'))"),
    [`${folder}/services/feed.ts`]: createService("handle('get', () => -5)"),
    [`${folder}/exercises.ts`]: `import { always, exercise } from 'orrery'
      export default [exercise({
        id: 'wrong-price', title: 'Incident: a wrong price', task: 'Find it.', scenario: 'monday',
        editable: ['prices.ts'], skip: { crash: 'Irrelevant.', duplicate: 'Irrelevant.' },
        solution: [{ file: 'prices.ts', find: "call('feed', 'get')", put: '1' }],
        check: always('prices are positive', (run) =>
          run.requests().filter(({ result }) => !(result > 0)).map(() => ({ because: 'It is not.' }))),
        incident: {
          hints: ['Where.', 'What.', 'Why.'], prerequisites: ['retry'], charts: ['prices'],
          debrief: { cause: 'The feed.' },
          withoutTrigger: [{ file: 'feed.ts', find: '-5', put: '5' }],
          ${fields}
        },
      })]`,
  }
  return { id: plainLab.id, files: { ...plainLab.files, ...files } }
}

test('a system changes neither the description nor the runs of its lab', async () => {
  const lab = createLab()
  const described = (await supervisor.describe(lab)).lab!
  expect({ ...described, exercises: [] }).toEqual((await supervisor.describe(plainLab)).lab)
  expect(described.exercises).toMatchObject([
    {
      variant: 'wrong-price',
      hint: 'Where.',
      incident: { difficulty: 'medium', opensOn: 'overview' },
      system: { checks: [], scenarios: [{ id: 'monday' }] },
    },
  ])
  expect(described.exercises[0]!.incident).not.toHaveProperty('withoutTrigger')
  const settings = { variant: 'pattern', scenario: 'steady', seed: 1, knobs: {} }
  const before = await supervisor.run({ ...settings, lab: plainLab }).done
  const after = await supervisor.run({ ...settings, lab }).done
  expect(after.result.error).toBeNull()
  expect(after.result.fingerprint).toBe(before.result.fingerprint)
  expect(validateLabFolder(lab.files, true)).toEqual([])
})

test('a system inherits only the code that it uses, and a replay depends on its lab.ts', async () => {
  const lab = createLab()
  const variant = 'wrong-price'
  const files = Object.keys(resolveVariantFiles(lab.files, variant)!)
  expect(files).toEqual(['api.ts', 'feed.ts', 'prices.ts'])
  const spec = { lab, variant, exercise: variant, scenario: 'monday', seed: 1, knobs: {} }
  const { result } = await supervisor.run(spec).done
  expect(result.checks).toMatchObject([{ name: 'prices are positive', held: false }])
  const replay = createReplay(spec, result)
  if (typeof replay === 'string') throw new Error(replay)
  const change = (file: string): LabFiles => ({ ...lab, files: { ...lab.files, [file]: '' } })
  expect(labHasChanged(replay, change('lab.ts'))).toBe(false)
  expect(labHasChanged(replay, change(`${folder}/lab.ts`))).toBe(true)
})

test.each([
  ['', []],
  ["withoutTrigger: [{ file: 'feed.ts', find: '-5', put: '-4' }]", ['fails-without-trigger']],
  ["withoutTrigger: [{ file: 'prices.ts', find: 'feed', put: 'api' }]", ['invalid-edits']],
])('verifies that the trigger causes the failure: %s', async (fields, expected) => {
  const lab = createLab(fields)
  const { lab: description, solutions = [] } = await supervisor.describe(lab)
  const subject = { lab, description: description!, solutions, glossary: [], sample: null }
  const options = { supervisor, analyzer: sourceAnalyzer, processCount: 1, only: 'solutions' }
  const parts = await verifyLab({ ...subject, ...options })
  const part = parts.find(({ id }) => id === 'solutions')
  // The fixture lacks a model answer, a second solution, and wrong answers.
  const incomplete = Array(3).fill('incomplete-exercise')
  expect(part!.findings.map(({ code }) => code)).toEqual([...incomplete, ...expected])
})

test.each([
  ["hints: ['Where.']", 'needs three incident.hints'],
  ["difficulty: 'tricky'", 'invalid incident.difficulty'],
  ["opensOn: 'log'", 'invalid incident.opensOn'],
  ["opensOn: 'charts', charts: []", 'needs at least one ID from charts.json'],
  ['chart: []', "unknown key 'chart' in incident"],
  [
    "debrief: { cause: 'A.', outage: { company: 'B' } }",
    'needs a text in incident.debrief.outage.date',
  ],
  ['hints: [', 'line '],
])('names the file of an invalid incident: %s', async (fields, message) => {
  const { error } = await supervisor.describe(createLab(fields))
  expect(error?.message).toContain(`${folder}/exercises.ts`)
  expect(error?.message).toContain(message)
})
