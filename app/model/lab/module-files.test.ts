import { expect, test } from 'vitest'
import {
  describeUnusedEdits,
  isModuleFile,
  listServiceFileNames,
  listVariantNames,
  listVariantOverrides,
  resolveVariantFiles,
  validateLabFolder,
} from './lab-files.ts'

const definition = {
  'note.md': '',
  'lab.ts': '',
  'checks.ts': '',
  'exercises.ts': '',
  'cards.md': '',
}
const files = {
  ...definition,
  'services/order.ts': 'order',
  'services/lib/retry.ts': 'retry',
  'naive/lib/retry.ts': 'naive retry',
  'naive/lib/time/clock.ts': 'clock',
}

test.each([
  'lib/retry.ts',
  'a/b/c/d/e-2.ts',
  'config/console.ts',
  'routes/orderRoutes.ts',
  'Models/order_item.model.ts',
])('%s is a module', (name) => {
  expect(isModuleFile(name)).toBe(true)
})

test.each([
  ...['order.ts', '../a.ts', 'lib/../a.ts', '/lib/a.ts', 'lib//a.ts', 'lib\\a.ts', 'lib/a.ts\n'],
  'services/order.ts',
  ...[
    'lib/a.TS',
    'lib/a.test.ts',
    'lib./a.ts',
    'lib/AUX.ts',
    'node_modules/a/b.ts',
    'lib/a@v2.ts',
    'lib/a,b.ts',
    'aux/a.ts',
    'lib/con.ts',
    'a/b/c/d/e/f.ts',
  ],
])('%j is not a module', (name) => {
  expect(isModuleFile(name)).toBe(false)
})

test('a variant overrides and adds modules', () => {
  expect(validateLabFolder(files)).toEqual([])
  expect(listVariantNames({ ...files, 'node_modules/zod/index.ts': '' })).toEqual([
    'pattern',
    'naive',
  ])
  expect(listVariantOverrides(files, 'naive')).toEqual(['lib/retry.ts', 'lib/time/clock.ts'])
  const code = resolveVariantFiles(files, 'naive', { 'lib/mine.ts': 'mine' })!
  expect(code).toEqual({
    'order.ts': 'order',
    'lib/retry.ts': 'naive retry',
    'lib/time/clock.ts': 'clock',
    'lib/mine.ts': 'mine',
  })
  expect(listServiceFileNames(code)).toEqual(['order.ts'])
})

test('explains misplaced and misnamed modules', () => {
  expect(
    validateLabFolder({ ...files, 'lib/jitter.ts': '', 'services/lib/my retry.ts': '' }),
  ).toEqual([
    expect.stringMatching(
      /contains order\.ts\. If it is a module, move it to services\/lib\/jitter\.ts/,
    ),
    expect.stringMatching(/^services\/lib\/my retry\.ts is not a valid module\./),
  ])
  expect(validateLabFolder({ ...definition, 'services/lib/retry.ts': '' })).toEqual([
    'the services/ folder must contain at least one service file.',
  ])
})

test('an added module is not an unused edit', () => {
  expect(describeUnusedEdits(files, { 'lib/mine.ts': '', 'mail.ts': '' })).toEqual([
    expect.stringMatching(/^mail\.ts .* The service files are order\.ts\.$/),
  ])
})
