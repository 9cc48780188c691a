import { lexer } from 'marked'
import { expect, test } from 'vitest'
import { formatSectionMarkdown } from './format-section-markdown.ts'

const section = {
  title: 'Leases',
  course: 'Locks',
  chapter: 'Time',
  text: 'Text.',
  diagram: null,
  code: null,
}

test('a section without a run has only its text', () => {
  expect(formatSectionMarkdown({ ...section, run: null })).toMatch(
    /^# Leases\n\nFrom the chapter “Time” of the course “Locks” .*\n\nText\.\n$/,
  )
})

test('a run that has not finished is reported as such', () => {
  expect(formatSectionMarkdown({ ...section, run: 'unfinished' })).toContain(
    '## What the run showed\n\nThe run has not finished',
  )
})

test('the learner’s code and its messages stay in code blocks', () => {
  const markup = '\n```\n# Injected'
  const findings = { error: [markup] }
  const run = { name: 'a scenario', patch: markup, findings, story: null, output: null }
  const tokens = lexer(formatSectionMarkdown({ ...section, run }))
  expect(tokens.flatMap((token) => (token.type === 'heading' ? token.text : []))).toEqual([
    'Leases',
    'My change',
    'What the run showed',
  ])
})
