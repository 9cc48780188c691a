import { expect, test } from 'vitest'
import { formatHandIn } from '../../../app/analysis/formats/hand-in.ts'
import { readHandIns } from './read-hand-ins.ts'
import { StudentFiles } from './student-files.ts'

const text = formatHandIn({ lab: 'retry', exercise: 'add-jitter', files: { 'shop.ts': '' } })

function readFiles(texts: Readonly<Record<string, string>>): string[] {
  const files = new StudentFiles()
  for (const [name, content] of Object.entries(texts)) files.texts.set(name, content)
  return readHandIns(files).map(({ name }) => name)
}

test.each([
  [`\`\`\`json\n${text}\`\`\``, 'line 1, because “```json” is not allowed there'],
  [`// My answer\n${text}`, 'line 1, because it contains a comment'],
  [text.replace('""', '"",'), 'line 8, because a comma precedes “}”'],
])('names the mistake in an edited hand-in file (%#)', (edited, cause) => {
  expect(() => readFiles({ 'a.json': edited })).toThrow(
    `a.json is damaged. It is not valid JSON at ${cause}. Ask the student to save it again.`,
  )
})

test('ignores a text that only quotes a hand-in file', () => {
  expect(readFiles({ answer: text, 'mail.txt': `Here it is:\n${text}` })).toEqual(['answer'])
})
