import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { declareService, duplicateScenario, removeEntry } from './edit-lab-definition.ts'
import { validateLabFolder } from './lab-files.ts'
import { blankLabFiles } from './lab-templates.ts'
import {
  applyFileChanges,
  planAddScenario,
  planAddService,
  planDeleteFile,
  planDeleteModule,
  planDeleteScenario,
  planDeleteService,
  planDeleteVariant,
  planRenameModule,
  planRenameScenario,
  planRenameService,
  planSetReplicas,
} from './plan-lab-changes.ts'

const definition = `const brace = /[}'"]/
export default lab({
  services: {
    // The entry point.
    router: { cpuMs: { a: 1, b: 2 } },
    shard: {} // Stores orders.
  },
  scenarios: {
    calm: scenario({ title: 'Calm', load: [poisson({ to: 'router' })], variant: 'naive' }),
    'two-crashes': createScenario(crash(\`database/shard#\${{ n: 1 }.n}\`), pick('shard')),
  },
})
`
const files = {
  'lab.ts': definition,
  'exercises.ts': "export default [{ scenario: 'calm', task: 'Keep calm.' }]",
  'exercises/a/solution.patch': '',
  'note.md': 'Stay calm.\n{run scenario="calm"}',
  'services/router.ts': "import './lib/ring.ts'\ncall('shard#1', 'get', { to: 'shard' })",
  'services/shard.ts': '',
  'services/shard@v2.ts': '',
  'services/lib/ring.ts': "import { hash } from './hash.ts'",
  'services/lib/hash.ts': '',
  'naive/shard.ts': '',
}

test('adds a service to a definition with or without a trailing comma', () => {
  expect(planAddService(files, 'url-cache').changes['lab.ts']).toContain(
    "    shard: {}, // Stores orders.\n    'url-cache': {},\n  },",
  )
  const inline = (services: string) => `export default lab({ services: ${services} })`
  expect(declareService(inline('{ a: {} }'), 'b')).toBe(inline('{ a: {}, b: {} }'))
  expect(declareService(inline('{}'), 'b')).toBe(inline('{ b: {} }'))
  const blank = applyFileChanges(blankLabFiles, planAddService(blankLabFiles, 'cache').changes)
  expect(validateLabFolder(blank, true)).toEqual([])
})

test.each([
  'export default lab({ services: createServices() })',
  'export default lab({ services: { a: {} } && other })',
  'export default lab({ services: { a: create<A, B<C>>() } })',
  'export default lab({ services: { a: {} )',
])('explains the edit instead of changing %s', (source) => {
  const { changes, manualEdit } = planAddService({ 'lab.ts': source }, 'cache')
  expect(Object.keys(changes)).toEqual(['services/cache.ts'])
  expect(manualEdit).toMatchObject({
    action: 'add',
    section: 'services',
    code: 'cache: {}',
  })
})

test('renames a service where a string must name it, and lists the other uses', () => {
  const { changes, references } = planRenameService(files, 'shard', 'store')
  expect(
    Object.keys(applyFileChanges(files, changes)).filter((path) => /shard|store/.test(path)),
  ).toEqual(['services/store.ts', 'services/store@v2.ts', 'naive/store.ts'])
  expect(changes['services/router.ts']).toContain("call('store#1', 'get', { to: 'shard' })")
  expect(changes['lab.ts']).toBe(
    definition.replace('shard: ', 'store: ').replace('/shard', '/store'),
  )
  expect(references).toEqual([
    { path: 'lab.ts', line: 10 },
    { path: 'services/router.ts', line: 2 },
  ])
})

test('renames a service in the lesson, but not a word or a table with its name', () => {
  const write = (
    name: string,
  ): string => `The \`${name}\` in \`${name}.ts\` stores a shard of \`shards\`.
It [crashes](@calm/naive/crash:${name}#1,2), [answers](@answer:${name}.get), and [writes](@insert:shard).
{table service="${name}" name="shard"}
\`\`\`ts file="naive/${name}.ts" from="shard"
\`\`\``
  const { changes } = planRenameService({ ...files, 'note.md': write('shard') }, 'shard', 'store')
  expect(changes['note.md']).toBe(write('store'))
  expect(planRenameService(blankLabFiles, 'api', 'front').changes['note.md']).not.toContain('api')
})

test('deletes a service with its comment, its versions, and its files in variants', () => {
  const router = planDeleteService(files, 'router')
  expect(router.changes['lab.ts']).toContain('  services: {\n    shard: {}')
  expect(router.references).toEqual([{ path: 'lab.ts', line: 7 }])
  expect(planDeleteService(files, 'shard').changes).toMatchObject({
    'services/shard@v2.ts': null,
    'naive/shard.ts': null,
  })
})

test('adds, renames, and deletes scenarios', () => {
  expect(planAddScenario(files, ['calm'], 'Calm').changes['lab.ts']).toContain(
    "'calm-2': scenario(",
  )
  expect(planAddScenario(files, ['two-crashes'], 'Storm').changes['lab.ts']).toMatch(
    /storm: \{ \.\.\.createScenario\(.*\), title: 'Storm' \},/,
  )
  expect(planRenameScenario(files, 'calm', "It's calm").changes['lab.ts']).toContain(
    String.raw`title: 'It\'s calm', load`,
  )
  expect(planRenameScenario(files, 'two-crashes', 'Storm').manualEdit?.action).toBe('retitle')
  const { changes, references } = planDeleteScenario(files, 'calm')
  expect(changes['lab.ts']).not.toContain('calm')
  expect(references).toEqual([
    { path: 'exercises.ts', line: 1 },
    { path: 'note.md', line: 2 },
  ])
})

test('updates imports when a module moves, and lists them when it is deleted', () => {
  expect(planRenameModule(files, 'lib/ring.ts', 'routing/ring.ts').changes).toEqual({
    'services/lib/ring.ts': null,
    'services/routing/ring.ts': "import { hash } from '../lib/hash.ts'",
    'services/router.ts': expect.stringContaining("import './routing/ring.ts'"),
  })
  expect(planDeleteModule(files, 'lib/hash.ts').references).toEqual([
    { path: 'services/lib/ring.ts', line: 1 },
  ])
})

test('deletes what depends on a variant or on the exercises', () => {
  for (const plan of [planDeleteVariant(files, 'naive'), planDeleteFile(files, 'naive/shard.ts')])
    expect(plan.changes['lab.ts']).toBe(definition.replace("variant: 'naive' ", ''))
  expect(planDeleteFile(files, 'exercises.ts').changes).toEqual({
    'exercises.ts': null,
    'exercises/a/solution.patch': null,
  })
})

test('adding and then removing an entry restores the definition of every shipped lab', () => {
  const folder = new URL('../../../patterns/', import.meta.url)
  const labs = readdirSync(folder).filter((name) => /^[a-z][a-z0-9-]*$/.test(name))
  const compact = (source: string | null) => source?.replace(/[\s,]/g, '')
  let editable = 0
  for (const lab of labs) {
    const source = readFileSync(new URL(`${lab}/lab.ts`, folder), 'utf8')
    const [, first = ''] = /scenarios: \{\s+'?([\w-]+)/.exec(source) ?? []
    const withService = declareService(source, 'added-service')
    const withScenario = duplicateScenario(source, first, { id: 'added', title: 'Added' })
    if (withService === null || withScenario === null) continue
    editable++
    expect(compact(removeEntry(withService, 'services', 'added-service'))).toBe(compact(source))
    expect(compact(removeEntry(withScenario, 'scenarios', 'added'))).toBe(compact(source))
  }
  expect(editable / labs.length).toBeGreaterThan(0.9)
})

test.each([
  ['api: {}', 'api: { replicas: 3 }'],
  ['api: { database: true }', 'api: { database: true, replicas: 3 }'],
  ['api: { replicas: (knobs) => knobs.n, cores: 2 }', 'api: { replicas: 3, cores: 2 }'],
  ['api: { replicas }', 'api: { replicas: 3 }'],
  ['api: shared, web: shared', 'api: { ...shared, replicas: 3 }, web: shared'],
  ['api', 'api: { ...api, replicas: 3 }'],
])('sets the replicas in `%s`', (before, after) => {
  const define = (services: string) => ({
    'lab.ts': `export default lab({ services: { ${services} } })`,
  })
  expect(planSetReplicas(define(before), 'api', 3).changes).toEqual(define(after))
})
