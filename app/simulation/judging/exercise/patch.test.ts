import { describe, expect, test } from 'vitest'
import { applyExerciseEdits } from './apply-edits.ts'
import { formatPatch } from './format-patch.ts'
import { parsePatch } from './parse-patch.ts'

const header = '--- a/order.ts\n+++ b/order.ts\n'
const parse = (text: string) => parsePatch('exercises/x.patch', text)
const apply = (code: string, hunks: string) =>
  applyExerciseEdits({ 'order.ts': code }, parse(header + hunks))['order.ts']

test('converts each hunk to an edit', () => {
  expect(parse(`A comment.\n\n${header}@@ -4,2 +4,2 @@ handle()\n a\n-b\n+c\n`)).toEqual([
    {
      file: 'order.ts',
      find: 'a\nb\n',
      put: 'a\nc\n',
      hunk: { patch: 'exercises/x.patch', line: 5, targetLine: 4 },
    },
  ])
  expect(parse('')).toEqual([])
})

test('reads the output of git diff for several files', () => {
  const patch = `diff --git a/labs/shop/services/order.ts b/labs/shop/services/order.ts
index 7898192..6178079 100644
--- a/labs/shop/services/order.ts
+++ b/labs/shop/services/order.ts
@@ -1 +1 @@
--- an SQL comment
+b
diff --git a/labs/shop/services/lib/retry.ts b/labs/shop/services/lib/retry.ts
new file mode 100644
--- /dev/null
+++ b/labs/shop/services/lib/retry.ts
@@ -0,0 +1 @@
+export {}
`
  expect(applyExerciseEdits({ 'order.ts': '-- an SQL comment\n' }, parse(patch))).toEqual({
    'order.ts': 'b\n',
    'lib/retry.ts': 'export {}\n',
  })
})

describe('applying a hunk', () => {
  test('finds whole lines of context at any line number', () => {
    expect(apply('  a\nb\na\nb\n', '@@ -1,2 +1,2 @@\n a\n-b\n+c\n')).toBe('  a\nb\na\nc\n')
  })

  test('uses the line number only to choose between matches', () => {
    expect(apply('a\nb\na\n', '@@ -3 +3 @@\n-a\n+c\n')).toBe('a\nb\nc\n')
    expect(() => apply('a\nb\na\n', '@@ -2 +2 @@\n-a\n+c\n')).toThrow(
      'exercises/x.patch, line 3: The hunk matches order.ts at lines 1, 3. Add more context.',
    )
  })

  test('accepts CRLF in the patch and keeps the line endings of the file', () => {
    const hunk = '@@ -1,2 +1,2 @@\n a\n-b\n+c\n'
    expect(apply('a\nb\n', hunk.replaceAll('\n', '\r\n'))).toBe('a\nc\n')
    expect(apply('a\r\nb\r\n', hunk)).toBe('a\r\nc\r\n')
  })

  test('accepts a missing final newline in the patch or the file', () => {
    expect(apply('a\n', '@@ -1 +1 @@\n-a\n+b')).toBe('b\n')
    expect(apply('a', '@@ -1 +1 @@\n-a\n+b\n')).toBe('b')
  })

  test('accepts blank context lines that an editor has stripped or trimmed', () => {
    expect(apply('a\n\nb\n\nz\n', '@@ -1,4 +1,4 @@\n a\n\n-b\n+c\n')).toBe('a\n\nc\n\nz\n')
    expect(apply('a\nb\n', '@@ -1 +1 @@\n-a\n+x\n\n@@ -2 +2 @@\n-b\n+y\n\n')).toBe('x\ny\n')
  })

  test('names the line that no longer matches', () => {
    expect(() => apply('a\nchanged\n', '@@ -1,2 +1,2 @@\n a\n-b\n+c\n')).toThrow(
      /^exercises\/x\.patch, line 3: The hunk does not apply because order\.ts does not have the line “b”/,
    )
    expect(() => applyExerciseEdits({}, parse(`${header}@@ -1 +1 @@\n-a\n+b\n`))).toThrow(
      'exercises/x.patch, line 3: Cannot edit order.ts because the file does not exist.',
    )
  })
})

test.each([
  ['const a = 1\n', 'line 1: Expected a file header'],
  ['@@ -1 +1 @@\n-a\n+b\n', 'line 1: Expected a file header'],
  [`${header}-a\n`, 'line 3: Expected a hunk header'],
  [`${header}@@ -1 +1 @@\n-a\n+b\n+c\n`, 'line 3: The hunk header declares 1 old and 1 new lines'],
  [`${header}@@ -1,2 +1,2 @@\n-a\n+b\nc\n`, 'line 3: The hunk header declares 2 old and 2 new'],
  [`${header}@@ -1 +1 @@\n-a\n+b\nc\n`, 'line 6: Expected a file header'],
  [`${header}@@ -1,0 +2 @@\n+b\n`, 'line 3: The hunk has no context'],
  ['--- a/order.ts\n+++ /dev/null\n', 'line 1: A patch cannot delete order.ts'],
  ['--- a/order.ts\n+++ b/cart.ts\n', 'line 1: The header names both order.ts and cart.ts'],
  ['--- /dev/null\n+++ b/../x.ts\n', 'line 1: Cannot create ../x.ts'],
  ['diff --git a/x b/y\nrename from x\n', 'line 2: A patch can only change and create text files'],
])('rejects the malformed patch %j', (text, message) => {
  expect(() => parse(text)).toThrow(`exercises/x.patch, ${message}`)
})

test('a formatted patch reproduces the edited files', () => {
  const repeated = 'a\n'.repeat(20)
  const texts = ['a', 'a\n', 'a\nb', '\n', 'b\n\n\n', repeated, `b\n${repeated}c\n${repeated}`]
  for (const before of texts) {
    for (const after of texts) {
      const base = { 'order.ts': before }
      const edited = { 'order.ts': after, 'lib/new.ts': after, 'lib/empty.ts': '' }
      const patched = applyExerciseEdits(base, parse(formatPatch(base, edited)))
      expect({ ...base, ...patched }).toEqual(edited)
    }
  }
})
