/** Opens, edits, and moves a learner's notes, with the shipped labs to pair them with. */
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { createDataExport } from '../../main/transfer/data-export.ts'
import { caller, startSession } from './notebook-session.ts'

const text = `# Circuit breakers
If payments is down, stop calling it. Half-open lets one call through.
## Our numbers
Nobody knows who chose them.
# Größe of the team
Ask on Thursday.
# Message brokers
They decouple producers and consumers, as RabbitMQ does.`

const listLabs = ({ sections }: { sections: { lab: string | null }[] }) =>
  sections.map(({ lab }) => lab)

test('a pairing survives an edit, a renamed file, and a moved folder', async () => {
  const { at, api, add, open } = startSession({ 'notes/a.md': text })
  const notebook = await add('notes')
  const page = await open(notebook)
  expect(listLabs(page)).toEqual(['circuit-breaker', 'circuit-breaker', null, 'message-queue'])
  for (const [position, choice] of [
    [0, 'retry'],
    [3, null],
  ] as const) {
    const section = page.sections[position]!.id
    await api.saveNotebookRecord(
      {
        record: { kind: 'pairing', notebook, section, choice, at: new Date().toISOString() },
      },
      caller,
    )
  }
  const chosen = [null, 'retry', 'retry', null, null]
  writeFileSync(at('notes/a.md'), `# Lunch\n${text.replace('Circuit breakers', 'Fuses')} Or SQS.`)
  expect(listLabs(await open(notebook))).toEqual(chosen)
  renameSync(at('notes/a.md'), at('notes/b.md'))
  expect((await open(notebook)).pages).toMatchObject([{ path: 'b.md' }])
  renameSync(at('notes'), at('elsewhere'))
  expect((await open(notebook)).isCopy).toBe(true)
  expect(await add('elsewhere')).toBe(notebook)
  expect(listLabs(await open(notebook))).toEqual(chosen)
  const exported = createDataExport(at('data')).bytes.toString()
  expect([exported.includes('Or SQS.'), exported.includes('orrery-notebooks-')]).toEqual([
    true,
    false,
  ])
})

test('reads UTF-16 with a byte order mark', async () => {
  const { add, open } = startSession({ 'a.txt': Buffer.from(`\uFEFF${text}`, 'utf16le') })
  const { sections, warnings } = await open(await add('a.txt'))
  expect([sections[2]!.heading, warnings]).toEqual(['Größe of the team', []])
})

test.each([
  ['latin1', 'a.txt is not valid UTF-8'],
  ['utf16le', 'a.txt appears to be UTF-16 without a byte order mark'],
] as const)('refuses notes in %s, but still opens their stored copy', async (encoding, cause) => {
  const bytes = Buffer.from(text, encoding)
  await expect(startSession({ 'a.txt': bytes }).add('a.txt')).rejects.toThrow(cause)
  const { add, open, at } = startSession({ 'a.txt': text })
  const notebook = await add('a.txt')
  writeFileSync(at('a.txt'), bytes)
  const page = await open(notebook)
  expect(page.sections[2]!.heading).toBe('Größe of the team')
  expect(page).toMatchObject({ isCopy: true, warnings: [expect.stringContaining(cause)] })
  expect(page.deletedFiles).toEqual([])
})

test('refuses what it cannot read, and takes images only from the folder', async () => {
  const files = { 'big.md': 'a'.repeat(17 << 20), 'a.docx': 'PK\x03\x04\0', 'private.png': 'x' }
  const { api, add, open } = startSession({
    ...files,
    'notes/a.md': text,
    'notes/images/b.png': 'x',
  })
  await expect(add('big.md')).rejects.toThrow('limit of 16 MB')
  await expect(add('a.docx')).rejects.toThrow('not a text file')
  await expect(add('notes/images')).rejects.toThrow('no Markdown or text files')
  const notebook = await add('notes')
  await open(notebook)
  const read = async (source: string) =>
    (await api.readNotebookImage({ notebook, file: 'a.md', source }, caller)).url
  expect([await read('b.png'), await read('../private.png')]).toEqual([
    'data:image/png;base64,eA==',
    null,
  ])
})

test('a long section has several pages and loses no text', async () => {
  const long = 'One more line.\n\n'.repeat(25_000)
  const { add, open } = startSession({ 'a.md': long })
  const notebook = await add('a.md')
  const pages = await Promise.all(
    (await open(notebook)).pages.map(({ section }) => open(notebook, section)),
  )
  expect(pages).toHaveLength(2)
  expect(pages.flatMap(({ sections }) => sections.map(({ markdown }) => markdown)).join('')).toBe(
    long,
  )
})

test('a neighbor supports a short section, and a table of contents has no lab', async () => {
  const links = [
    'Gateway aggregation',
    'Backends for frontends',
    'BFF',
    'API gateway',
    'BFF design',
  ]
  const { add, open } = startSession({
    'notes/a.md': `${links.map((title) => `- [${title}](#x)`).join('\n')}
# Atomicity
All writes of a txn commit, or none does.
# Isolation levels
Read committed, repeatable read, and serializable transactions prevent different anomalies.`,
  })
  const labs = listLabs(await open(await add('notes/a.md')))
  expect(labs).toEqual([null, 'acid-transactions', 'acid-transactions'])
})

test('a vault keeps its lines and embeds sections and blocks, one level deep', async () => {
  const { add, open } = startSession({
    'notes/.obsidian/app.json': '{}',
    'notes/a.md': 'One\nTwo\n\n![[Retry#Backoff]] ![[Retry#^cap]] ![[slides.pdf]]',
    'notes/sub/Retry.md':
      '# Backoff\nWait. ![[a]]\n## Jitter\nVary it.\n# Limits\nOther text.\n\nStop at five. ^cap',
  })
  const { html } = (await open(await add('notes'))).sections[0]!
  expect(html).toMatch(/^<p>One<br>\nTwo.*Wait.*Vary it.*Stop at five\.<.*slides.pdf<\/a>/s)
  expect(html).not.toMatch(/Other text|Two.*Two/s)
})

test.each(['immediately', 'after a restart'])(
  'removed notes leave exports, and are deleted %s',
  async (when) => {
    const { root, at, api, add, open, write } = startSession({
      'diary.md': 'A secret.',
      'a.md': text,
    })
    const [notebook, kept] = [await add('diary.md'), await add('a.md')]
    const copies = readFileSync(at('data/notebook-files.jsonl'), 'utf8')
    write('data/backups/import-2027-01-01T00-00-00-000Z/notebook-files.jsonl', copies)
    write(
      'data/notebook-files.jsonl.as-it-was-2027-01-01T00-00-00-000Z',
      copies.slice(0, copies.indexOf('secret') + 6),
    )
    const countCopies = (): number =>
      readdirSync(at('data'), { recursive: true, encoding: 'utf8' }).filter(
        (file) => file.includes('.jsonl') && readFileSync(at(`data/${file}`)).includes('secret'),
      ).length
    expect(await api.listOnlyCopies({ notebook }, caller)).toEqual({ files: [] })
    rmSync(at('diary.md'))
    expect(await api.listOnlyCopies({ notebook }, caller)).toEqual({ files: ['diary.md'] })

    const removal = {
      notebook,
      name: 'diary.md',
      isRemoved: true,
      deletesCopy: true,
      at: new Date().toISOString(),
    }
    await api.saveNotebookRecord({ record: { kind: 'notebook', ...removal } }, caller)
    await api.listNotebooks({}, caller)
    await api.deleteNotebookCopies({ notebook: kept }, caller)
    const exported = createDataExport(at('data')).bytes.toString()
    expect(exported).not.toMatch(/secret|diary/)
    expect(exported).toContain('Ask on Thursday.')
    expect(countCopies()).toBe(3)

    if (when === 'immediately') await api.deleteNotebookCopies({ notebook }, caller)
    else await startSession({}, root).api.listNotebooks({}, caller)
    write('diary.md', 'A secret.')
    await expect(open(notebook)).rejects.toThrow('no copy')
    expect(countCopies()).toBe(0)
  },
)
