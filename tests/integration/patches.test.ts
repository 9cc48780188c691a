/** Tests a lab that uses patches, `shared.json`, and imports from `checks.ts`. */

import { readFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { findDataPathProblem } from '../../app/contract/data-folder-paths.ts'
import type { LabDefinition } from '../../app/simulation/definition/lab-definition.ts'
import { extractCodeSources } from '../../main/consent/collect-code-sources.ts'
import { planFileImport } from '../../main/transfer/import-plan.ts'
import { loadLabDefinition, reevaluateLabDefinition } from '../../workers/simulation/compile-lab.ts'
import {
  createSimulationRealm,
  type SimulationRealm,
} from '../../workers/simulation/create-sandbox-realm.ts'
import { describeLab } from '../../workers/simulation/describe-lab.ts'
import { runCommandIn } from '../support/run-command.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'

const service = (result: number) =>
  `import { handle } from 'orrery'\nhandle('get', () => ${result})\n`
const patchFile = 'exercises/two/solution.patch'
const createPatch = (from: string, to: string) =>
  `--- a/api.ts\n+++ b/api.ts\n@@ -2 +2 @@\n-${from}\n+${to}\n`
const files = {
  'lab.ts': `import { constant, lab } from 'orrery'
    const load = [constant({ to: 'api', method: 'get', rate: 10, count: 3 })]
    export default lab({
      services: { api: {}, mirror: {} },
      scenarios: { steady: { title: 'Steady', about: '', endMs: 1000, load } },
    })`,
  'checks.ts': `export interface Unused {}
    export const calls: number[] = []
    export const allReturn = (run, value) => run.requests().every(({ result }) => result === value)
    export default []`,
  'exercises.ts': `import { always, exercise } from 'orrery'
    import { allReturn, calls, Unused } from './checks.ts'
    import solution from './${patchFile}'
    const check = always('two', (run) => (allReturn(run, 2) ? undefined : { because: 'not 2' }))
    const title = String(calls.push(1))
    export default [exercise({ id: 'two', title, task: '', scenario: 'steady', check, solution })]`,
}

const cwd = createSuiteFolder('orrery-patches-')
let realm: SimulationRealm
beforeAll(() => {
  realm = createSimulationRealm(path.join(repositoryRoot, 'out', 'workers', 'realm.js'))
})

const orrery = (...args: string[]) => runCommandIn(cwd, ...args)
const read = (file: string) => readFileSync(path.join(cwd, file), 'utf8')
function write(folder: string, contents: Readonly<Record<string, string>>): void {
  writeFiles(path.join(cwd, folder), contents)
}
const load = (changes: Readonly<Record<string, string>> = {}) =>
  loadLabDefinition(realm, {
    id: 'shop',
    files: { ...files, [patchFile]: createPatch('a', 'b'), ...changes },
  })

test('evaluates imports again for each run, inside the realm', () => {
  const first = load() as LabDefinition
  const second = reevaluateLabDefinition(realm, first) as LabDefinition
  expect([first, second].map(({ exercises }) => exercises[0]!.title)).toEqual(['1', '1'])
  expect(second.exercises[0]!.solution).not.toBe(first.exercises[0]!.solution)
  expect(first.exercises[0]!.solution).not.toBeInstanceOf(Object)
})

test("a lab's own function can have the name of an SDK function", () => {
  const { exercises } = load({
    'checks.ts': `export const formatMs = () => 'own'\nexport default []`,
    'exercises.ts': `import { exercise } from 'orrery'
      import { formatMs } from './checks.ts'
      function atMost() { return formatMs() }
      export default [exercise({ id: 'two', title: atMost(), scenario: 'steady', check: { name: 'a' } })]`,
  }) as LabDefinition
  expect(exercises[0]!.title).toBe('own')
})

test('loads the definition again if only a patch has changed', () => {
  load()
  const changed = load({ [patchFile]: createPatch('a', 'metric') }) as LabDefinition
  expect(changed.exercises[0]!.solution![0]!.put).toBe('metric\n')
  expect(changed.mayReadMetrics).toBe(false)
})

test.each([
  ['checks.ts', 'export default []', 'exercises.ts, line 2: checks.ts has no export named'],
  ['checks.ts', "import x from './exercises.ts'", "line 1: './exercises.ts' cannot be"],
  ['exercises.ts', "import x from './api.ts'", "exercises.ts, line 1: './api.ts' cannot be"],
  ['exercises.ts', "import x from '../x.patch'", 'is not a relative path to a patch'],
  ['exercises.ts', "\nimport x from './exercises/x.patch'", 'line 2: the imported file'],
  [patchFile, '--- a/api.ts\n+++ b/api.ts\nx', `${patchFile}, line 3: Expected a hunk header`],
])('reports an invalid import: %s is %j', (file, text, message) => {
  expect(load({ [file]: text })).toMatchObject({ message: expect.stringContaining(message) })
})

test('exports and imports patches as code, and shared.json as data', () => {
  const paths = [`labs/my-shop/${patchFile}`, 'labs/my-shop/shared.json']
  expect(paths.map(findDataPathProblem)).toEqual([null, null])
  expect(paths.map((file) => extractCodeSources(file, 'text').length)).toEqual([1, 0])
  const plans = paths.map((file) => planFileImport(file, Buffer.from('text'), null, 'keep'))
  expect(plans.map((plan) => plan?.change.hasCode)).toEqual([true, false])
})

test('an author writes the first patch of an exercise from edited files and applies it', {
  tags: 'slow',
}, async () => {
  const shared = { 'shared.json': '{ "backend.ts": ["api", "mirror"] }' }
  write('shop', { ...files, ...shared, 'services/backend.ts': service(1) })
  expect((await orrery('patch', './shop', 'two', '--to', 'draft')).code).toBe(0)
  expect(read('draft/mirror.ts')).toBe(service(1))
  expect((await orrery('patch', './shop', 'two', '--from', 'draft')).error).toMatch(/no changes/)

  const api = `import { two } from './lib/two.ts'\n${service(1).replace('=> 1', '=> two')}`
  write('draft', { 'api.ts': api.replaceAll('\n', '\r\n'), 'lib/two.ts': 'export const two = 2\n' })
  expect(await orrery('patch', './shop', 'two', '--from', 'draft')).toEqual({
    code: 0,
    out: `Wrote shop/${patchFile}\n`,
    error: '',
  })
  expect((await orrery('patch', './shop', 'two', '--to', 'draft')).error).toMatch(/not an empty/)
  await orrery('patch', './shop', 'two', '--to', 'solved')
  expect(read('solved/api.ts')).toBe(api)
  expect((await orrery('exercise', './shop', 'two', '--code', 'solved')).out).toMatch(/^✓ solved/)

  write('shared-answer', { 'backend.ts': service(2) })
  const graded = await orrery('exercise', './shop', 'two', '--code', 'shared-answer')
  expect(graded.out).toMatch(/^✓ solved/)

  write('shop', { 'services/backend.ts': service(3) })
  const stale = await orrery('exercise', './shop', 'two', '--solution')
  expect(stale.code).toBe(1)
  expect(stale.error).toContain(`shop/${patchFile}:3: The hunk does not apply`)
})

const folderExercises = files['exercises.ts']
  .replace(/import solution.*/, '')
  .replace('solution })', "editable: ['api.ts'] })")

test('a run does not read the patches in the folder, and a description reports their errors', () => {
  const changes = { 'exercises.ts': folderExercises, 'exercises/two/wrong.patch': 'malformed' }
  expect(load(changes)).toBe(load({ 'exercises.ts': folderExercises }))
  const { error } = describeLab(realm, { id: 'shop', files: { ...files, ...changes } })
  expect(error).toMatchObject({ code: 'syntax', file: 'exercises/two/wrong.patch', line: 1 })
})

test('an exercise can import a wrong answer that applies to the starting code', () => {
  const wrongFile = 'exercises/two/wrong.patch'
  const exercises = `import edits from './${wrongFile}'\n${files['exercises.ts']}`.replace(
    'solution })',
    "solution, wrong: [{ title: 'Three', told: 'not 2', edits }] })",
  )
  const patches = { [patchFile]: createPatch('1', '2'), [wrongFile]: createPatch('1', '3') }
  const lab = { id: 'shop', files: { ...files, ...patches, 'exercises.ts': exercises } }
  expect(describeLab(realm, lab).solutions![0]!.wrong).toMatchObject([
    { title: 'Three', told: 'not 2', edits: [{ find: '1\n', put: '3\n' }] },
  ])
})

test('an author writes the answers of an exercise to its folder and grades one', async () => {
  const services = { 'services/api.ts': service(0), 'services/mirror.ts': service(0) }
  write('store', { ...files, ...services, 'exercises.ts': folderExercises })
  const save = (name: string, result: number, ...flags: string[]) => {
    write('edited', { 'api.ts': service(result) })
    return orrery('patch', './store', 'two', name, '--from', 'edited', ...flags)
  }
  await save('start', 1)
  await save('solution', 2)
  expect(await save('wrong-three', 3, '--title', 'Return 3', '--told', 'not 2')).toEqual({
    code: 0,
    out: 'Wrote store/exercises/two/wrong.patch\n',
    error: '',
  })
  expect(read('store/exercises/two/wrong.patch')).toMatch(/^=== wrong-three\ntitle: Return 3\n/)
  await orrery('patch', './store', 'two', 'wrong-three', '--to', 'three')
  expect(read('three/api.ts')).toBe(service(3))
  expect((await orrery('exercise', './store', 'two', '--code', 'three')).out).toContain('Not 2')
})

test('an author rebases the patches of a lab, and resolves a conflict', async () => {
  const old = {
    ...files,
    'exercises.ts': folderExercises,
    'services/api.ts': service(0),
    'services/mirror.ts': service(0),
    [patchFile]: createPatch("handle('get', () => 0)", "handle('get', () => 2)"),
  }
  write('old', old)
  const rebase = (text: string, ...flags: string[]) => {
    write('changed', { ...old, 'services/api.ts': text })
    return orrery('patch', './changed', '--rebase', ...flags)
  }
  expect((await rebase(service(0))).error).toContain('Set --base to a Git commit')
  expect(await rebase(service(0).replace("'get'", "'read'"), '--base', 'old')).toMatchObject({
    code: 0,
    out: `Wrote changed/${patchFile}\n`,
  })
  expect(read(`changed/${patchFile}`)).toContain("+handle('read', () => 2)")

  expect(await rebase(service(7), '--base', 'old', '--to', 'conflicts')).toMatchObject({
    code: 1,
    out: expect.stringContaining('Conflict in solution of the exercise two.'),
  })
  const save = () => orrery('patch', './changed', 'two', '--from', 'conflicts/two/solution')
  expect((await save()).error).toContain('still has conflict markers')
  write('conflicts/two/solution', { 'api.ts': service(2) })
  expect((await save()).code).toBe(0)
})
