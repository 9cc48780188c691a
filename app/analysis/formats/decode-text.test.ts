import { expect, test } from 'vitest'
import { readImportedText, readUserText } from './decode-text.ts'

const toBytes = (latin1: string): Uint8Array =>
  Uint8Array.from(latin1, (char) => char.charCodeAt(0))

test('an import reads Windows-1252 and names the line, but a file in use is refused', () => {
  const bytes = toBytes('{\nGröße 5 \x80')
  const guessed = { line: 2, excerpt: 'Größe 5 €' }
  expect(readImportedText('a.json', bytes)).toEqual({ text: '{\nGröße 5 €', guessed })
  expect(() => readUserText('a.json', bytes)).toThrow('a.json is not valid UTF-8. Line 2')
})

test.each([
  ['partly UTF-8', 'Gr\xC3\xB6\xDFe', 'UTF-8'],
  ['in Windows-1251', '\xE7\xE0\xEA\xE0\xE7', 'UTF-8'],
  ['truncated UTF-16', '\xFF\xFEa\0b', 'UTF-16'],
])('an import does not guess the text of a file that is %s', (_, text, encoding) => {
  expect(() => readImportedText('a.json', toBytes(text))).toThrow(
    `is not valid ${encoding}. Line 1`,
  )
})
