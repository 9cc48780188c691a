import { expect, test } from 'vitest'
import { findQuote } from './find-quote.ts'
import { findRenamedFiles } from './find-renamed-files.ts'
import { followSections } from './follow-sections.ts'
import { parseNotes, type VaultSettings } from './split-sections.ts'

const split = (text: string) => parseNotes(text, 'week/1.md').sections

function renderFirstSection(text: string, vault?: VaultSettings): string {
  const { notes, sections } = parseNotes(text, 'a.md', vault)
  return sections[0]!.ranges.map(({ start, end }) => notes.render(start, end)).join('')
}

test.each([
  ['---\r\ntitle: Prep\r\n# tag\r\n---\r\nHello\r\n## 3\\. **C#** [[a|b]] ##', ['Prep', '3. C# b']],
  ['A\n===\n````sh\n```\n# no\n````\n<!--\n# no\n-->\n<h2>B</h2>\n#tag', ['A', 'B']],
  ['Caching\nKeep hot data.\n\nA sentence.\n\n**Queues**\n- one', ['Caching', 'Queues']],
  ['', ['1']],
  [
    '# Q\n<details>\n<summary>Why?</summary>\n\n### Answer\n\nSo.\n</details>\n# Next',
    ['Q', 'Next'],
  ],
  ['# Q\n<details>\n\n# Never closed\n`</details>`', ['Q', 'Never closed']],
  ['A sentence.\n\nRelated: [[Retry]]', ['1']],
  ['## Eviction &mdash; _LRU_,&#x20;~~FIFO~~, List<T>', ['Eviction — LRU, FIFO, List<T>']],
  ['# A\n\n%%\n\n# Draft\n%%\n\n$$\na\n=\nb\n$$', ['A']],
])('finds the headings of %j', (text, headings) => {
  expect(split(text).map(({ heading }) => heading)).toEqual(headings)
})

test.each([
  ['# B\nb\n## Pros\nnew\n# A\na\n## Pros\nnewer', [2, 3, 0, 1]],
  ['# New\nn\n# Renamed\na\n## Pros\n1', [-1, 0, 1]],
  ['# A\na\n## Gains\nmany\n# B\nb', [0, 1, 2]],
])('follows the sections into %j', (text, origins) => {
  expect(followSections(split('# A\na\n## Pros\n1\n# B\nb\n## Pros\n2'), split(text))).toEqual(
    origins,
  )
})

test('finds a repeated or reworded quotation, but not another sentence', () => {
  const text = 'It fails. The breaker opens after five consecutive failures. It fails.'
  expect(findQuote(text, 'It fails', 'failures. ')).toEqual([61, 69])
  expect(findQuote(text, 'The breaker trips after five failures', '')).toEqual([10, 59])
  expect(findQuote(text, 'breakeropens', '')).toEqual([14, 27])
  expect(findQuote(text, 'The cache expires after five minutes', '')).toBeNull()
})

test.each([
  ['> [!warning] Slow', '<strong>Warning: Slow</strong>'],
  ['[[Queues#Order|order]] ![[a.png|200]]', '<a href="Queues#Order">order</a> <img src="a.png">'],
  ['A List<String>, <b onclick="x()">b</b>', 'List&#60;String&#62;, <b>b</b>'],
  ['<script>x()</script>', '&#60;script&#62;x()'],
  ['[^1]: Source', '<sup>1</sup> Source'],
  ['It fails.[^1] [^a-z]\n# B\n[^1]: Often', '<sup title="Often">1</sup> [^a-z]'],
  [
    '> [!question]- Why?\n> # So\nand so.',
    '<details><summary><strong>Question: Why?</strong></summary><h1>So</h1>\n<p>and so.</p>\n</details>',
  ],
  [
    '> [!tip]+ Use `NX`\n> > [!faq]-\n> > No.',
    '<details open><summary><strong>Tip: Use <code>NX</code></strong></summary><blockquote><details>',
  ],
  ['> [!tip]\n\n> [!note]', '</blockquote><blockquote>'],
  ['It is $N*R*S$, *or $a*b \\% c$*.', 'It is $N*R*S$, <em>or $a*b \\% c$</em>.'],
  ['It costs $5 *or* $10, or 2 ^32', 'It costs $5 <em>or</em> $10, or 2 ^32'],
  [
    'See [the RFC][rfc].\n# B\n[rfc]: https://example.org "Title"',
    '<a href="https://example.org" title="Title">the RFC</a>',
  ],
  ['==Set a **TTL**==', '<mark>Set a <strong>TTL</strong></mark>'],
  ['Refill it.%%Ask later.%% ^lock', '<p>Refill it.</p>'],
  ['![[a.png#center]] ![[Node.js]]', '<img src="a.png"> <a data-embed href="Node.js">'],
  ['<figure><figcaption>A</figcaption></figure>', '<figure><figcaption>A'],
  ['Caching\nSee [it].\n\n[it]: a.md', '<p>See <a href="a.md">it</a>.</p>'],
  ['`[[1]]`', '<code>[[1]]</code>'],
])('converts %j', (markdown, html) => {
  expect(renderFirstSection(markdown)).toContain(html)
})

test('a vault keeps line breaks unless they are strict, and has no guessed headings', () => {
  expect(renderFirstSection('One\nTwo', { strictLineBreaks: false })).toBe('<p>One<br>\nTwo</p>\n')
  expect(renderFirstSection('One\nTwo', { strictLineBreaks: true })).toBe('<p>One\nTwo</p>\n')
})

test('a shared template does not make a new file a renamed one', () => {
  const create = (path: string, text: string) => ({
    path,
    text: `# What I have learned today\n${text}`,
  })
  const [monday, others] = [create('mon.md', 'Shards.'), [create('sun.md', 'Logs.')]]
  const added = [create('tue.md', 'Queues.'), create('monday.md', 'Shards. And keys.')]
  expect([...findRenamedFiles([monday], added, others)]).toEqual([['monday.md', monday]])
})
