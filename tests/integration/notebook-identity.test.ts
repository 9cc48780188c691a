/** Opened notes replace earlier ones only if they are the same, or if the user says so. */
import { rmSync } from 'node:fs'
import { expect, test } from 'vitest'
import { caller, startSession } from './notebook-session.ts'

const checklist = `- Ask for the functional requirements first.
- Estimate the reads and the writes per second.
- Draw the simplest design that could work.
- Find the component that fails first.\n\n`
const quote = 'Each device keeps one socket open to its gateway.'
const chat = `# Chat\n\n${checklist}${quote}\n`
const shortener = `# Shortener\n\n${checklist}Codes have seven letters.\n`

async function startWithUpload(name: string, text: string, quoted: string) {
  const session = startSession({})
  const upload = (name: string, text: string, replaces?: string | null) => {
    const source = { name, files: [{ path: name, bytes: Buffer.from(text) }] }
    return session.api.addNotebook({ source, replaces }, caller)
  }
  const { id } = await upload(name, text)
  const { sections } = await session.open(id)
  await session.addWork(id, sections.at(-1)!.id, 'retry', quoted)
  const listNames = async () =>
    (await session.api.listNotebooks({}, caller)).notebooks.map(({ name }) => name)
  return { ...session, upload, id, listNames }
}

test('a file from the same template causes a question, and both can be kept', async () => {
  const { upload, listNames, followMarks } = await startWithUpload('chat.md', chat, quote)
  const { question } = await upload('shortener.md', shortener)
  expect(question).toEqual({ name: 'shortener.md', earlier: 'chat.md' })
  expect(await listNames()).toEqual(['chat.md'])
  await upload('shortener.md', shortener, null)
  expect(await listNames()).toEqual(['chat.md', 'shortener.md'])
  expect(await followMarks()).toEqual(['chat.md 0 Chat retry'])
})

test('a renamed and edited file takes over the work if the user confirms it', async () => {
  const { upload, id, listNames, followMarks } = await startWithUpload('chat.md', chat, quote)
  expect(await upload('messaging.md', chat.replace('Chat', 'Messaging'), id)).toEqual({ id })
  expect(await listNames()).toEqual(['messaging.md'])
  expect(await followMarks()).toEqual(['messaging.md 0 Messaging retry'])
})

test('a file that was only renamed needs no question', async () => {
  const { upload, id } = await startWithUpload('chat.md', chat, quote)
  expect(await upload('messaging.md', chat)).toEqual({ id })
})

const prose = `# Gateways\n\n${quote} A message goes to the gateway of its receiver. An offline device reads its inbox when it returns.\n`

test('a similar file with the same name causes a question, and both can be kept', async () => {
  const { upload, id, listNames, followMarks } = await startWithUpload('notes.md', chat, quote)
  const question = { name: 'notes.md', earlier: 'notes.md' }
  expect(await upload('notes.md', shortener)).toEqual({ id, question })
  await upload('notes.md', shortener, null)
  expect(await listNames()).toEqual(['notes.md', 'notes.md'])
  expect(await followMarks()).toEqual(['notes.md 0 Chat retry'])
})

test('a folder causes a question even if only one of its files differs', async () => {
  const { api } = startSession({})
  const upload = (name: string, text: string) => {
    const texts = Object.entries({ 'a.md': '# A', 'b.md': '# B', 'notes.md': text })
    const files = texts.map(([path, content]) => ({ path, bytes: Buffer.from(content) }))
    return api.addNotebook({ source: { name, files } }, caller)
  }
  await upload('week1', chat)
  expect((await upload('week2', shortener)).question).toEqual({ name: 'week2', earlier: 'week1' })
})

test('a rewrapped file keeps its work', async () => {
  const { upload, id, followMarks } = await startWithUpload('a.md', prose, quote)
  expect(await upload('a.md', prose.replace(/([^\n]{25,40}) /g, '$1\n'), id)).toEqual({ id })
  expect(await followMarks()).toEqual(['a.md 0 Gateways retry'])
})

test('a file with the same name and other text causes a question', async () => {
  const { upload, id, followMarks } = await startWithUpload('a.md', prose, quote)
  const edited = prose.replace('message', 'frame').replace('returns', 'reconnects')
  expect(await upload('a.md', edited)).toEqual({ id, question: { name: 'a.md', earlier: 'a.md' } })
  expect(await upload('a.md', edited, id)).toEqual({ id })
  expect(await followMarks()).toEqual(['a.md 0 Gateways retry'])
})

test('a new file in a folder does not replace the copy of a deleted one', async () => {
  const { add, open, write, at } = startSession({ 'notes/chat.md': chat })
  const notebook = await add('notes')
  rmSync(at('notes/chat.md'))
  write('notes/shortener.md', shortener)
  expect((await open(notebook)).deletedFiles).toEqual(['chat.md'])
})

test('a reworded highlight is found after its heading and its neighbors have changed', async () => {
  const passage = 'one celebrity account can overload a single shard'
  const text = `# Week\n\n## Ranges\nKeys stay sorted.\n\n## Hot keys\nIn a feed, ${passage}.\n\n## End\nDone.\n`
  const { add, open, write, addWork, followMarks } = startSession({ 'a.md': text })
  const notebook = await add('a.md')
  await addWork(notebook, (await open(notebook)).sections[2]!.id, 'retry', passage)
  write(
    'a.md',
    text.replace('## Hot', '## Hashes\nThey spread.\n\n## Celebrity').replace('can', 'can easily'),
  )
  await open(notebook)
  expect(await followMarks()).toEqual([expect.stringContaining('a.md 3 Celebrity keys')])
})
