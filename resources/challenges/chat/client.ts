/** The workload: 16 users, each with two direct conversations and, in stage 4, two groups. */
import { random, sleep, state } from 'orrery'
import type { Session } from '../judge/session.ts'
import { runWorkload, saltedToken } from '../judge/workload.ts'
import { Device } from './device.ts'
import {
  type ChatMessage,
  type Cursor,
  deliveryMs,
  type NewMessage,
  type Page,
  pageSize,
} from './protocol.ts'
import { subjects } from './subjects.ts'

/** There are as many direct conversations as users, and the groups follow them. */
const userCount = 16
const groupSize = 8
/** Only probes use the other direct conversations, so no later message reveals a gap there. */
const busyCount = 10
const offlineMs = 500

/** The phones come first. */
const devices: Device[] = []
let createdCount = 0
let messageCount = 0
let probeCount = 0
let firstMessage: NewMessage | undefined

const countTo = (length: number): number[] => Array.from({ length }, (_, i) => i + 1)
/** No user has the ID of a conversation, so that a history cannot confuse them. */
const toUser = (position: number): number => 101 + ((position - 1) % userCount)

function listMembers(conversation: number): number[] {
  if (conversation <= userCount) return [conversation, conversation + 1].map(toUser)
  return countTo(groupSize).map((i) => toUser((conversation * groupSize) / 2 + i))
}

async function connectDevices(session: Session): Promise<void> {
  for (const kind of session.setting('hasLaptops') ? ['phone', 'laptop'] : ['phone']) {
    for (const user of countTo(userCount).map(toUser)) {
      const own = countTo(session.trial.setup).filter((id) => listMembers(id).includes(user))
      devices.push(new Device(kind, user, own))
    }
  }
  for (const device of devices) {
    device.connect()
    await sleep(10)
  }
}

/** Some messages have the same text, so only the key identifies a retry. */
function compose(conversation: number): NewMessage {
  const key = `m-${++messageCount}`
  const text = messageCount % 3 === 0 ? 'Thanks' : saltedToken()
  return { key, conversation, sender: random.pick(listMembers(conversation)), text }
}

async function reportDelivery(session: Session, message: ChatMessage): Promise<void> {
  const confirmedMs = performance.now()
  if (confirmedMs + deliveryMs >= session.timeline.endingMs) return
  await sleep(deliveryMs)
  const members = listMembers(message.conversation)
  const reports = devices
    .filter(({ user }) => members.includes(user))
    .map((device) => device.report(message, confirmedMs))
    .sort((a, b) => (b.delayMs ?? 0) - (a.delayMs ?? 0))
  if (reports.length > 0)
    state.deadline = reports.find(({ delayMs }) => delayMs === null) ?? reports[0]
}

async function send(
  session: Session,
  message: NewMessage,
  followUp?: (sequence: number) => Promise<unknown>,
): Promise<void> {
  firstMessage ??= message
  const { answer } = await session.send<{ sequence?: unknown } | null>('send', message)
  const sequence = answer?.sequence
  if (typeof sequence !== 'number') return
  await Promise.all([reportDelivery(session, { ...message, sequence }), followUp?.(sequence)])
}

async function readPage(session: Session, cursor: Cursor): Promise<number> {
  const { answer } = await session.send<Partial<Page> | null>('history', cursor)
  return answer?.messages?.length ?? 0
}

async function readConversation(session: Session, conversation: number): Promise<void> {
  for (let after = 0; after <= messageCount; after += pageSize)
    if ((await readPage(session, { conversation, after })) < pageSize) return
}

runWorkload({
  subjects,
  async setup(session, conversation) {
    await session.send('create', { conversation, members: listMembers(conversation) })
    if (++createdCount === session.trial.setup && !session.trial.probedWrites)
      await connectDevices(session)
  },
  async traffic(session) {
    const conversation =
      Math.random() < session.setting('groupShare')
        ? random.integer(userCount + 1, session.trial.setup)
        : random.integer(1, busyCount)
    const message = compose(conversation)
    if (Math.random() < session.setting('simultaneous')) {
      const all = [message, message, compose(conversation)]
      return Promise.all(all.map((item) => send(session, item)))
    }
    if (messageCount % 20 === 2) return send(session, message, () => session.send('send', message))
    if (messageCount % 20 !== 8) return send(session, message)
    // The first read fills any cache, and the second must include the new message.
    await readConversation(session, conversation)
    return send(session, message, () => readConversation(session, conversation))
  },
  fault: (session) => send(session, compose(random.integer(1, busyCount))),
  async probe(session, atMs) {
    // A crash can wait 150 ms for a response, so these messages are sent during the outage.
    await sleep(atMs + 160 - performance.now())
    const quiet = countTo(3).map(() => userCount - (probeCount++ % (userCount - busyCount)))
    await Promise.all(quiet.map((conversation) => send(session, compose(conversation))))
  },
  streams: {
    reconnections: async (_session, n) => devices[n % userCount]?.goOffline(offlineMs),
    'lost signals': async (_session, n) => devices[n % userCount]?.loseSignal(offlineMs),
  },
  async audit(session) {
    await Promise.all(countTo(session.trial.setup).map((id) => readConversation(session, id)))
    // The keys and the numbering must also survive the restart.
    if (firstMessage === undefined) return
    await send(session, firstMessage)
    await send(session, compose(firstMessage.conversation))
    await readConversation(session, firstMessage.conversation)
  },
})
