import { expect, test } from 'vitest'
import { formatAnkiExport } from './anki.ts'

/** Parses the file as Anki does, with header lines followed by quoted, tab-separated fields. */
function parseAnkiFile(text: string): string[][] {
  const body = text.replace(/^(#.*\n)+/, '')
  const records = [...body.matchAll(/((?:"(?:[^"]|"")*"\t?)+)\n/g)]
  expect(records.map(([all]) => all).join('')).toBe(body)
  return records.map(([, record]) =>
    [...record!.matchAll(/"((?:[^"]|"")*)"/g)].map(([, field]) => field!.replaceAll('""', '"')),
  )
}

test("exports a card as a tagged two-field note in its lab's deck", () => {
  const text = formatAnkiExport(
    [
      {
        lab: 'retry',
        question: 'Is `a < b` "so" when [it dies](@rush/naive/crash:shop)?',
        answer:
          '# No\n\n**Never**, [3](=n) & more:\n\n- one\n- two\n\n```\nif (a\t&& b)\n  "c"\n```',
      },
      { lab: 'retry', question: '#1 and 2?', answer: 'See <script>it</script> [x](https://a.b)' },
    ],
    () => 'Retry :: more',
  )
  expect(text.split('\n').slice(0, 6)).toEqual([
    '#separator:tab',
    '#html:true',
    '#notetype:Basic',
    '#guid column:1',
    '#deck column:2',
    '#tags column:5',
  ])
  expect(parseAnkiFile(text)).toEqual([
    [
      expect.stringMatching(/^orrery-retry-is-a-b-so-when-it-dies-[0-9a-f]{16}$/),
      'Orrery::Retry : more',
      'Is <code>a &lt; b</code> &quot;so&quot; when it dies?',
      '<h3>No</h3><p><b>Never</b>, 3 &amp; more:</p><ul><li>one</li><li>two</li></ul><pre><code>if (a\t&amp;&amp; b)\n  &quot;c&quot;</code></pre>',
      'orrery retry',
    ],
    [
      expect.stringMatching(/^orrery-retry-1-and-2-[0-9a-f]{16}$/),
      'Orrery::Retry : more',
      '#1 and 2?',
      '<p>See &lt;script&gt;it&lt;/script&gt; <a href="https://a.b">x</a></p>',
      'orrery retry',
    ],
  ])
})

const exportGuids = (...questions: string[]) => {
  const cards = questions.map((question) => ({ lab: 'retry', question, answer: 'Yes.' }))
  return parseAnkiFile(formatAnkiExport(cards, () => 'Retry')).map(([guid]) => guid)
}

test('gives different questions different GUIDs', () => {
  const withSymbols = ['Is w + r > n?', 'Is w + r < n?', '???', '…', '🚀', 'Is it -1?', 'Is it 1?']
  const questions = [...withSymbols, 'Why retry?', 'Why, retry?', 'WHY RETRY']
  expect(new Set(exportGuids(...questions)).size).toBe(questions.length)
  expect(withSymbols.flatMap((question) => exportGuids(question))).toEqual(
    exportGuids(...withSymbols),
  )
})

test('keeps the GUID of earlier exports for an ordinary question', () => {
  expect(exportGuids('Why add jitter, and when?')).toEqual(['orrery-retry-why-add-jitter-and-when'])
})

test.each([
  ['count(*) or count(*)', 'count(*) or count(*)'],
  ['select a.*, b.* where n = 2*3*4', 'select a.*, b.* where n = 2*3*4'],
  ['2**10 or 2**20', '2**10 or 2**20'],
  ['2\\*3\\*4', '2*3*4'],
  ['items[0]', 'items[0]'],
  ['*One* (*two*) **three**', '<i>One</i> (<i>two</i>) <b>three</b>'],
])('keeps the code in %s on both sides of a card', (text, html) => {
  const file = formatAnkiExport([{ lab: 'sql', question: text, answer: text }], (lab) => lab)
  expect(file).toContain(`"${html}"\t"<p>${html}</p>"`)
})
