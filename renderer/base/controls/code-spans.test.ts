import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { CodeText } from './CodeText.tsx'
import { stripCodeSpans } from './code-spans.ts'

const render = (text: string) => renderToStaticMarkup(createElement(CodeText, { text }))

test('renders code spans and leaves all other markup as text', () => {
  expect(render('`<b>` is **late** <i>')).toBe(
    '<code class="code-span">&lt;b&gt;</code> is **late** &lt;i&gt;',
  )
})

test('keeps a backtick that has no partner on its line', () => {
  expect(render('Unexpected `\nin `')).toBe('Unexpected `\nin `')
  expect(stripCodeSpans('`add` waits for `')).toBe('add waits for `')
})
