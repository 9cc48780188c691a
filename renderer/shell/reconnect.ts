/**
 * A browser's tab outlives the Orrery that it is of. When another is started in its place, the tab
 * finds it, gives it what was not saved, and goes there.
 */
import { giveClient } from '../store/client.ts'
import { saveAll } from '../store/flush-on-leave.ts'
import { labStore } from '../store/lab.ts'
import { connect } from '../transport.ts'
import { unseal } from './decrypt-message.ts'

/** By which this page knows the next Orrery; whoever answers in its place does not have it. */
let key = ''
let isAsking = false

/** Keeps what the next one is known by. */
export async function rememberOrrery(): Promise<void> {
  if (key === '') key = await textAt(new URL('key', document.baseURI))
}

/** Asks once whether another Orrery has taken the place of this page's, and goes there. */
export async function findOrrery(): Promise<void> {
  if (key === '' || isAsking) return
  isAsking = true
  const question = crypto.randomUUID().replaceAll('-', '')
  const letter = await textAt(new URL(`/where/${question}`, location.origin))
  const url = letter === '' ? null : await unseal(letter, key, question)
  isAsking = false
  // The same one, which only lost the connection, is found by its socket.
  if (url === null || document.baseURI.startsWith(url) || !url.startsWith(`${location.origin}/`)) {
    return
  }
  giveClient(connect(url))
  await saveAll()
  // What the disk refuses is safe only here.
  if (labStore.get().saving !== 'failed') location.replace(url + location.hash)
}

async function textAt(url: URL): Promise<string> {
  const answer = await fetch(url).catch(() => null)
  return answer?.ok ? answer.text() : ''
}
