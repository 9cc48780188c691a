import { expect, test } from 'vitest'
import type { LabContents } from '../../../app/contract/api.ts'
import { listCodeFiles } from './variant-files.ts'
import { getWorkspace } from './workspace-kinds.ts'
import { selectWorkspace } from './workspaces.ts'

const services = { 'order.ts': 'order', 'relay.ts': 'relay' }
const shipped = {
  summary: { id: 'outbox', title: 'Outbox', own: false, description: null },
  variants: { pattern: services },
  definition: { 'lab.ts': 'lab' },
  workspaces: { 'variant:pattern': { 'order.ts': 'edited' } },
  exerciseCode: [
    { exercise: 'once', variant: 'pattern', editable: ['relay.ts'], start: {}, edits: {} },
  ],
}
const labs = {
  shipped,
  custom: {
    ...shipped,
    summary: { ...shipped.summary, own: true },
    definition: { 'lab.ts': 'lab', 'services/order.ts': 'order', 'services/relay.ts': 'relay' },
  },
  design: { ...shipped, definition: {}, challenge: {} },
}

function open(lab: keyof typeof labs, variant: string, exercise: string | null = null) {
  const contents = labs[lab] as unknown as LabContents
  return getWorkspace({
    ...selectWorkspace(contents, exercise ? `exercise:${exercise}` : undefined),
    variant,
  })
}

test.each([
  ['shipped', 'mine', null, ['order.ts', 'relay.ts']],
  ['shipped', 'pattern', null, []],
  ['shipped', 'mine', 'once', ['relay.ts']],
  ['shipped', 'starting-code', 'once', []],
  ['custom', 'pattern', null, ['lab.ts', 'order.ts', 'relay.ts']],
  ['custom', 'pattern', 'once', ['lab.ts']],
  ['design', 'pattern', null, []],
] as const)('a %s lab in the variant %s with the answer %s allows edits of %j', (...row) => {
  const [lab, variant, exercise, editable] = row
  const { canEdit } = open(lab, variant, exercise)
  expect(['lab.ts', 'order.ts', 'relay.ts'].filter(canEdit)).toEqual(editable)
})

test('typing changes the files of a custom lab, except in the edits and in an answer', () => {
  expect(open('custom', 'pattern').findLabPath('order.ts')).toBe('services/order.ts')
  expect(open('custom', 'mine').findLabPath('order.ts')).toBeUndefined()
  const answer = open('custom', 'mine', 'once')
  expect(answer.findLabPath('relay.ts')).toBeUndefined()
  expect(answer.address).toEqual({ lab: 'outbox', workspace: 'exercise:once' })
})

test('a design is always stored completely', () => {
  expect(open('design', 'mine').listUnstoredFiles()).toEqual({ 'relay.ts': 'relay' })
})

test('a design has a starting service only while it declares that service', () => {
  const declare = (name: string) => `export default { entry: '${name}', services: { ${name}: {} } }`
  const pattern = { 'api.ts': 'starter', 'system.ts': declare('api') }
  const contents = { ...labs.design, variants: { pattern }, challenge: { spec: {} } }
  const describe = (edits: Record<string, string>) => {
    const state = { ...selectWorkspace(contents as unknown as LabContents), edits, variant: 'mine' }
    const { getDefaultFile, listUnstoredFiles } = getWorkspace(state)
    return [listCodeFiles(state.contents, edits, 'mine'), getDefaultFile(), listUnstoredFiles()]
  }
  expect(describe({ 'system.ts': declare('api') })).toEqual([
    ['api.ts', 'system.ts'],
    'api.ts',
    { 'api.ts': 'starter' },
  ])
  expect(describe({ 'system.ts': declare('web'), 'web.ts': 'generated' })).toEqual([
    ['system.ts', 'web.ts'],
    'web.ts',
    {},
  ])
})
