import { expect, test } from 'vitest'
import { decodeExport, encodeExport } from './export-format.ts'
import { parseStrictJson } from './strict-json.ts'

const wrap = (rest: object) => JSON.stringify({ orrery: 'data', format: 1, files: {}, ...rest })

test('export format: text files are written exactly as earlier releases wrote them', () => {
  const files = { 'notes/retry.md': 'Größe "x"\r\n\u0001😀', 'reviews.jsonl': '{}\r\n\r\nhalf' }
  const bytes = new Map(Object.entries(files).map(([file, text]) => [file, Buffer.from(text)]))
  const released = JSON.stringify({ orrery: 'data', format: 1, files }, null, 1)
  expect(encodeExport(bytes).toString()).toBe(`${released}\n`)
  expect(decodeExport(Buffer.from(released))).toEqual(bytes)
})

test('export format: earlier releases still find the readable text of other encodings', () => {
  const files = new Map([
    ['notes/latin.md', Buffer.from('Köln', 'latin1')],
    ['notes/wide.md', Buffer.from('\uFEFFKöln', 'utf16le')],
    ['reviews.jsonl', Buffer.from('{"a":1}\n{"a":"\xC3', 'latin1')],
  ])
  const exported = encodeExport(files)
  expect(JSON.parse(exported.toString()).files).toEqual({
    'notes/wide.md': 'Köln',
    'reviews.jsonl': '{"a":1}\n',
  })
  expect(decodeExport(exported)).toEqual(files)
})

test('export format: U+FEFF within a text is kept', () => {
  const text = '\uFEFFa\n\uFEFFö'
  const files = decodeExport(Buffer.from(wrap({ files: { 'notes/a.md': text } })))
  expect(files.get('notes/a.md')).toEqual(Buffer.from(text))
})

test.each([
  ['a byte order mark', (text: string) => Buffer.from(`\uFEFF${text}`)],
  ['UTF-16LE', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16BE', (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
])('export format: an export that was saved with %s is read', (_, save) => {
  const files = decodeExport(save(wrap({ files: { 'notes/a.md': 'Köln' }, future: [1, {}] })))
  expect(files).toEqual(new Map([['notes/a.md', Buffer.from('Köln')]]))
})

test.each([
  ['', 'line 1, column 1: expected a value, but the file ends'],
  ['{\n "ö": "ab', 'line 2, column 10: the file ends inside a string'],
  ['{\n "a": 1,\n}', 'line 3, column 1: expected a key in double quotes, but found “}”'],
  ['{"a": nope}', 'line 1, column 7: expected a value, but found “n”'],
  ['{"a": "\\\\ \\x"}', 'line 1, column 11: a string contains an invalid escape sequence'],
  ['{"a": "\n"}', 'line 1, column 8: a string contains a line break'],
  ['{"a": 1, "a": 2}', 'line 1, column 10: the key “a” is repeated'],
  ['{} {}', 'line 1, column 4: expected the end of the file'],
  ['['.repeat(100_000), 'nested more than 100 levels deep'],
  [Buffer.from('{"a": "Köln"}', 'latin1'), 'This file is not valid UTF-8. Line 1'],
  [Buffer.from('{}', 'utf16le'), 'UTF-16 without a byte order mark. Save the file as UTF-8.'],
  ['null', 'not an Orrery data export'],
  ['{"orrery": 1, "lab": "retry"}', 'not an Orrery data export'],
  [wrap({ format: 2 }), 'has format 2, but this version of Orrery reads only format 1'],
  [wrap({ files: null }), '“files” must be an object, but it is null'],
  [wrap({ files: ['x'] }), '“files” must be an object, but it is an array'],
  [wrap({ files: { 'a.md': {} } }), '“a.md” in “files” must be a string, but it is an object'],
  [wrap({ base64: { 'a.md': 'no!' } }), '“a.md” in “base64” is not valid Base64'],
])('export format: invalid input %# is rejected with its cause', (input, message) => {
  expect(() => decodeExport(Buffer.from(input))).toThrow(message)
})

test('strict JSON: it accepts the same one-character edits as JSON.parse', () => {
  const sample = '{"a": [1.5e3, -0, true, null], "bc": {"d": "x\\n\\u00e9\\\\"}}'
  const accepts = (parse: () => unknown) => {
    try {
      parse()
      return true
    } catch {
      return false
    }
  }
  for (let at = 0; at <= sample.length; at++) {
    for (const replacement of ['', ...'{}[],:"\\ 0.-eu\t']) {
      const text = sample.slice(0, at) + replacement + sample.slice(at + 1)
      const expected = accepts(() => JSON.parse(text))
      expect(
        accepts(() => parseStrictJson(Buffer.from(text))),
        text,
      ).toBe(expected)
    }
  }
})
