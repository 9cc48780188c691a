import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { listModelPromises } from '../../app/design/model/model-promises.ts'
import { chooseHint } from '../../app/design/model/promise-texts.ts'
import { promptNames } from '../../app/design/model/prompts.ts'
import { buildBoard, designs } from './prompt-designs.ts'

test('the hint names an operation that changes only one side of a rule', () => {
  const { model } = JSON.parse(readFileSync('tests/own-systems/unfollow-board.json', 'utf8'))
  expect(chooseHint(listModelPromises(model)[0]!)).toContain(
    'A step is missing: “unfollow” changes follows but not authors.followers.',
  )
})

test.for(promptNames)('the sound design of %s lacks no step', (prompt) => {
  const promises = listModelPromises(buildBoard(prompt, designs[prompt]).model!)
  expect(promises.flatMap(({ missingStep }) => missingStep ?? [])).toEqual([])
})
