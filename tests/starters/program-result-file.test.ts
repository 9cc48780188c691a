import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parseProgramResultFile } from '../../app/content/starters/program-result-file.ts'

const released = readFileSync('tests/compatibility/d54be2ef9/program-result.json', 'utf8')

/** Sets the value at a path in the report. Undefined removes it. */
function parseEdited(path: string, value: unknown) {
  const file = JSON.parse(released)
  const keys = path.split('.')
  keys.slice(0, -1).reduce((parent, key) => parent[key], file.report)[keys.at(-1)!] = value
  return parseProgramResultFile(JSON.stringify(file))
}

test.each([
  ['story.machines', undefined],
  ['story.rows.0', {}],
  ['story.rows.0.notes', [{ kind: 'lock', value: '', wait: {} }]],
  ['story.curve', {}],
  ['trials.0.faults.0.when', undefined],
  ['trials.0.faults.0.kind', 'other'],
  ['requirements.0.checks', undefined],
  ['verdict.failure.requirements', 3],
])('rejects a report whose %s is %j', (path, value) => {
  expect(parseEdited(path, value)).toBeNull()
})

test('accepts a fault without an end', () => {
  expect(parseEdited('trials.1.faults.0.untilMs', Number.POSITIVE_INFINITY)).not.toBeNull()
})
