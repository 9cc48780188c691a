/** The writes and reads with which the judge probes the promises in `challenge.ts`. */

import { sleep } from 'orrery'
import type { SubjectFactory } from '../judge/probe.ts'
import { saltedToken } from '../judge/workload.ts'
import { Device } from './device.ts'
import type { NewMessage, Page } from './protocol.ts'

let lastConversation = 500

function planConversation() {
  const conversation = ++lastConversation
  const members = [10 * conversation, 10 * conversation + 1]
  const compose = (n: number): NewMessage => ({
    key: `m-${conversation}-${n}`,
    conversation,
    sender: members[0]!,
    text: saltedToken(),
  })
  return { conversation, members, first: compose(1), second: compose(2) }
}

export const subjects: Record<string, SubjectFactory> = {
  async create(session) {
    const { conversation, members, first } = planConversation()
    let exists = false
    async function write() {
      if (await session.write('create', { conversation, members })) exists = true
      return exists
    }
    const send = async () => (exists ? session.read('send', first, Boolean) : undefined)
    return { key: `conversation ${conversation}`, write, reads: { send } }
  },
  async send(session) {
    const { conversation, members, first, second } = planConversation()
    const { key } = second
    if (!(await session.write('create', { conversation, members }))) return undefined
    await session.send('send', first)
    // Consecutive connections reach different instances, so one device is unaffected by a crash.
    const phones = members.map((user) => new Device('phone', user, [conversation]))
    for (const phone of phones) phone.connect()
    await sleep(200)
    const reads = {
      history: () =>
        session.read<Page>(
          'history',
          { conversation, after: 0 },
          ({ messages }) => messages.filter((message) => message.key === key).length,
        ),
      devices: async () => phones.every((phone) => phone.shows(key)),
    }
    async function release() {
      for (const phone of phones) phone.goOffline(session.timeline.endMs)
    }
    return { key, write: () => session.write('send', second), reads, release }
  },
}
