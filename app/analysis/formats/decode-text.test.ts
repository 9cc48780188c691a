import { expect, test } from 'vitest'
import { readUserText } from './decode-text.ts'

const text = '{\r\n“Größe” 🚀 \uFFFD \0'
const marked = `\uFEFF${text}`

test.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a byte order mark', Buffer.from(marked)],
  ['UTF-16LE with a byte order mark', Buffer.from(marked, 'utf16le')],
  ['UTF-16BE with a byte order mark', Buffer.from(marked, 'utf16le').swap16()],
])('reads %s', (_, bytes) => {
  expect(readUserText('a.json', bytes)).toBe(text)
})

test('reads an empty file', () => {
  expect(readUserText('a.json', new Uint8Array(0))).toBe('')
})

const unmarked = 'appears to be UTF-16 without a byte order mark'
test.each([
  ['Windows-1252', '{\nK\xF6ln \x80', 'is not valid UTF-8. Line 2 would be read as “K�ln �”'],
  ['damaged UTF-8', '\x1BGr\xC3\xB6\xC3', 'is not valid UTF-8. Line 1 would be read as “Grö�”'],
  ['truncated UTF-16', '\xFF\xFEa\0b', 'is not valid UTF-16. Line 1 would be read as “a�”'],
  ['UTF-16LE without a mark', '{\0}\0', unmarked],
  ['UTF-16BE without a mark', '\0K\0\xF6', unmarked],
])('refuses %s with the cause and the remedy', (_, latin1, cause) => {
  expect(() => readUserText('a.json', Buffer.from(latin1, 'latin1'))).toThrow(
    `a.json ${cause}. Save the file as UTF-8.`,
  )
})
