import { expect, test } from 'vitest'
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import { applyExerciseEdits } from '../../simulation/judging/exercise/apply-edits.ts'
import { formatPatch } from '../../simulation/judging/exercise/format-patch.ts'
import { parsePatch } from '../../simulation/judging/exercise/parse-patch.ts'
import { findRewordings } from './find-rewordings.ts'
import { mergeCode } from './merge-code.ts'
import { rebasePatches } from './rebase-patches.ts'
import { rebaseQuotations } from './rebase-quotations.ts'

const service = `// Sends the unsent rows.
async function relay() {
  const rows = await read(10)
  await publish(rows)
}

// Polls never overlap.
every(knob('pollMs'), () => relay())
`
const start = service.replace('  await publish(rows)\n', '')
const solution = service.replace(
  '() => relay())',
  "wake)\nconst wake = () => relay(knob('pollMs'))",
)
const wrong = solution.replace("every(knob('pollMs'),", 'every(20,')
const diff = (from: string, to: string) => formatPatch({ 'a.ts': from }, { 'a.ts': to })
const before = {
  'services/a.ts': service,
  'naive/a.ts': service.replace('await publish', 'void publish'),
  'exercises/x/start.patch': diff(service, start),
  'exercises/x/solution.patch': diff(start, solution),
  'exercises/x/alternative-same.patch': `title: Restore it\n${diff(start, service)}`,
  'exercises/x/wrong.patch': `=== wrong-fast\ntitle: Fast\ntold: often\n${diff(solution, wrong)}`,
}

function rebase(changes: LabFileMap, mergesVariants = false) {
  const changed: LabFileMap = { ...before, ...changes }
  const parse = (lab: LabFileMap, name: string) =>
    parsePatch(`exercises/x/${name}.patch`, lab[`exercises/x/${name}.patch`]!)
  const exercise = {
    id: 'x',
    variant: 'pattern',
    start: parse(changed, 'start'),
    listedAnswers: null,
  }
  const result = rebasePatches(before, changed, [exercise], mergesVariants)
  const lab = { ...changed, ...result.files }
  const apply = (...names: string[]) =>
    applyExerciseEdits(
      { 'a.ts': lab['services/a.ts']! },
      ['start', ...names].flatMap((name) => parse(lab, name)),
    )['a.ts']
  return { ...result, lab, apply }
}

test('new names and comments reach the variants and the lines that an answer adds', () => {
  const reword = (text: string) =>
    text
      .replaceAll('pollMs', 'intervalMs')
      .replaceAll('relay', 'forward')
      .replace('Polls never overlap', 'One poll runs at a time')
  const formatted = reword(service).replace('() => forward())', '() =>\n  forward(),\n)')
  const { lab, apply, conflicts } = rebase({ 'services/a.ts': formatted })
  expect(conflicts).toEqual([])
  expect(apply('solution')).toBe(reword(solution))
  expect(apply('solution', 'wrong')).toBe(reword(wrong))
  expect(apply('alternative-same')).toBe(formatted)
  expect(lab['exercises/x/alternative-same.patch']).toMatch(/^title: Restore it\n--- /)
  expect(lab['naive/a.ts']).toBe(reword(before['naive/a.ts']))
  expect(rebase(lab).files).toEqual({})
})

test('a patch that still applies is not rewritten', () => {
  expect(rebase({ 'services/a.ts': `${service}\n\n\n\nlog(1)\n` }).files).toEqual({})
})

test('a change next to a patched line is merged, and reaches a variant only on request', () => {
  const change = (text: string) => text.replace('read(10)', 'read(50)')
  const { lab, apply } = rebase({ 'services/a.ts': change(service) })
  expect(apply('solution', 'wrong')).toBe(change(wrong))
  expect(lab['naive/a.ts']).toBe(before['naive/a.ts'])
  const merged = rebase({ 'services/a.ts': change(service) }, true)
  expect(merged.lab['naive/a.ts']).toBe(change(before['naive/a.ts']))
})

test('a conflict is reported once, and the rebase continues after it is resolved', () => {
  const changed = service.replace('publish(rows)', 'publishAll(rows, 3)')
  const first = rebase({ 'services/a.ts': changed })
  expect(first.files).toEqual({})
  expect(first.conflicts).toMatchObject([{ name: 'start', lines: [{ line: 4, own: '' }] }])
  expect(first.conflicts[0]!.code['a.ts']).toContain('<<<<<<< patch\n')
  const second = rebase({ ...first.lab, 'exercises/x/start.patch': diff(changed, start) })
  expect(second.conflicts).toEqual([])
  expect(second.apply('alternative-same')).toBe(changed)
})

test.each([
  ['other words of a line', 'f(1, 2)\n', 'f(3, 2)\n', 'f(1, 4)\n', 'f(3, 4)\n'],
  ['the same change', 'f(1)\n', 'f(2)\n', 'f(2)\n', 'f(2)\n'],
  ['formatting', 'f(1)\ng()\n', 'f(2)\ng()\n', 'f(\n  1,\n);\ng()\n', 'f(2)\ng()\n'],
  ['the same word', 'f(1)\n', 'f(2)\n', 'f(3)\n', null],
  ['two insertions', 'f()\n', 'f()\ng()\n', 'f()\nh()\n', null],
])('merges %s', (_, original, own, upstream, expected) => {
  const { text, conflicts } = mergeCode(original, own, upstream)
  expect(conflicts.length === 0 ? text : null).toBe(expected)
})

test('calling another function is not a renaming', () => {
  const found = findRewordings({ 'a.ts': 'await sleep(a.min)' }, { 'a.ts': 'await work(a.max)' })
  expect([...found.variables]).toEqual([])
})

test('anchors and suggested edits follow the code, and removed code is reported', () => {
  const changed = service
    .replace('pollMs', 'intervalMs')
    .replace('Sends the unsent rows', 'Publishes each new row')
    .replace('  await publish(rows)\n', '')
  const { lab, rewordings } = rebase({ 'services/a.ts': changed })
  const note = (from: string, knob: string) => `\`\`\`panes
file: a.ts
from: ${from}
mark: await publish
slider: ${knob}=5
- every(knob('${knob}'),
+ every(2 * knob('${knob}'),
\`\`\`
`
  const after = { ...lab, 'naive/a.ts': changed }
  expect(rebaseQuotations(note('// Sends the', 'pollMs'), before, after, rewordings)).toEqual({
    text: note('// Publishes each', 'intervalMs'),
    lost: ['await publish'],
  })
})
