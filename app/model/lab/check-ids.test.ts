import { expect, test } from 'vitest'
import { findCheckByPrefix } from '../../content/lesson/resolve-live-number.ts'
import {
  createLabDefinition,
  createLabDescription,
} from '../../simulation/definition/lab-definition.ts'
import { findStoredCheckResult } from './check-ids.ts'

const createCheck = (name: string, identity: object = {}) => ({
  kind: 'always' as const,
  name,
  test: () => undefined,
  ...identity,
})
const renamed = createCheck('each seat has one owner', {
  id: 'single-owner',
  formerNames: ['a seat is sold once'],
})
const plain = createCheck('a seat is paid for')

function defineLab(checks: readonly object[], exercises: readonly object[] = []) {
  const scenarios = { calm: { title: 'Calm', about: 'No faults.', endMs: 100, load: [] } }
  const spec = { services: { shop: {} }, scenarios }
  return createLabDefinition('shop', {
    'lab.ts': spec,
    'checks.ts': checks,
    'exercises.ts': exercises,
  })
}
const lab = createLabDescription(defineLab([renamed, plain]), [])
const results = lab.checks.map(({ id, name, kind }) => {
  return { id, name, kind, judged: true, held: true, witness: null, count: 0 }
})

test('a check without an ID uses the slug of its name', () => {
  expect(lab.checks.map(({ id }) => id)).toEqual(['single-owner', 'a-seat-is-paid-for'])
  expect(() => defineLab([createCheck('a < b'), createCheck('a > b')])).not.toThrow()
})

test('a link finds a check by its ID, its name, or a former name', () => {
  const find = (prefix: string) =>
    findCheckByPrefix(prefix, lab, { checks: results, scenario: 'calm' })
  for (const prefix of ['single-owner', 'each-seat', 'a-seat-is-sold'])
    expect(find(prefix)).toBe(results[0])
  expect(find('a-seat-is')).toBe('2 checks begin with "a-seat-is". Use a longer prefix.')
})

test.each(['single-owner', 'each seat has one owner', 'a seat is sold once'])(
  'an exercise and a custom card can refer to a check as "%s"',
  (check) => {
    const exercise = { id: 'e', scenario: 'calm', check: createCheck('own'), suspends: [check] }
    const { exercises } = defineLab([renamed, plain], [exercise])
    expect(exercises[0]!.suspends).toEqual([renamed.name])
    expect(findStoredCheckResult({ check }, lab.checks, results)).toBe(results[0])
  },
)

test('a custom card finds a renamed check by its stored ID or by its exercise', () => {
  const all = [{ name: 'the new name of the exercise check' }, ...results]
  const find = (stored: object) =>
    findStoredCheckResult({ check: 'old', ...stored }, lab.checks, all)
  expect(find({ checkId: 'single-owner' })).toBe(results[0])
  expect(find({ exercise: 'e' })).toBe(all[0])
  expect(find({})).toBeUndefined()
})

test.each([
  [{ id: 'single-owner' }, "have the same ID 'single-owner'"],
  [{ id: 'a-seat-is-paid-for' }, "have the same ID 'a-seat-is-paid-for'"],
  [{ id: 'Not An ID' }, "has the invalid ID 'Not An ID'"],
  [{ formerNames: 'text' }, 'must be an array of strings'],
  [{ formerNames: ['a seat is sold once'] }, "both use the name 'a seat is sold once'"],
  [{ formerNames: [plain.name] }, "both use the name 'a seat is paid for'"],
])('rejects a check with %j', (identity, message) => {
  const check = createCheck('other', identity)
  expect(() => defineLab([renamed, plain, check])).toThrow(message)
  expect(() => defineLab([renamed, plain], [{ id: 'e', check }])).toThrow(message)
})
