/** The writes and reads with which the judge probes the promises in `challenge.ts`. */
import { call, sleep } from 'orrery'
import type { SubjectFactory } from '../judge/probe.ts'
import type { Session } from '../judge/session.ts'
import { composeCampaign, composeNotification } from './compose.ts'
import { type Channel, channels, type Preference, type Status, settingMs } from './protocol.ts'

/** The other deliveries of a notification are expected this soon after its first one. */
const spreadMs = 1000
const maxWaitMs = 5000

let lastUser = 5000

/** Returns 0 if a recipient lacks the message, and otherwise the highest number of copies. */
async function countCopies(text: string, recipients: readonly Preference[]): Promise<number> {
  const reads = recipients.flatMap(({ user, channels: enabled }) =>
    enabled.map((channel) => () => call<number>(channel, 'countDeliveries', { user, text })),
  )
  const counts = await Promise.all(reads.map((read) => read()))
  const result = counts.includes(0) && Math.max(...counts) < 2 ? 0 : Math.max(...counts)
  // The history of a failure ends with the last read, so that must be one with this result.
  return counts.every((count) => count === result) ? result : reads[counts.indexOf(result)]!()
}

/** Returns whether the design has called the provider. The invariants judge that call. */
async function waitForAttempt(channel: Channel, user: number, text: string, waitMs = maxWaitMs) {
  const untilMs = performance.now() + waitMs
  while (performance.now() < untilMs) {
    await sleep(250)
    if (await call<boolean>(channel, 'wasAttempted', { user, text })) return true
  }
  return false
}

async function createTopic(session: Session) {
  const user = ++lastUser
  const subscription = { user, topic: `topic-${user}` }
  return (await session.write('subscribe', subscription)) ? subscription : undefined
}

export const subjects: Record<string, SubjectFactory> = {
  async notify(session) {
    const notification = composeNotification(++lastUser)
    const { key, user, text } = notification
    const status = () =>
      session.read<Status>('status', { key, user }, (answer) =>
        channels.every((channel) => answer[channel] === 'sent'),
      )
    const reads = { providers: () => countCopies(text, [{ user, channels }]), status }
    return { key, write: () => session.write('notify', notification), reads }
  },
  async broadcast(session) {
    const first = await createTopic(session)
    if (first === undefined) return undefined
    const { topic } = first
    // With both channels, the slower email would keep a job alive until its push has ended.
    const pushOnly: Preference = { user: first.user, channels: ['push'] }
    const user = ++lastUser
    if (!(await session.write('setChannels', pushOnly))) return undefined
    if (!(await session.write('subscribe', { user, topic }))) return undefined
    await sleep(settingMs)
    const campaign = composeCampaign(topic)
    const reads = { providers: () => countCopies(campaign.text, [pushOnly, { user, channels }]) }
    return { key: campaign.key, write: () => session.write('broadcast', campaign), reads }
  },
  async subscribe(session) {
    const first = await createTopic(session)
    if (first === undefined) return undefined
    const { topic } = first
    const user = ++lastUser
    let isSubscribed = false
    async function write() {
      isSubscribed = await session.write('subscribe', { user, topic })
      return isSubscribed
    }
    async function broadcast() {
      const campaign = composeCampaign(topic)
      if (!(await session.write('broadcast', campaign))) return undefined
      // Until the campaign has reached a subscriber, its absence proves nothing.
      if (!(await waitForAttempt('push', first!.user, campaign.text))) return undefined
      return isSubscribed && waitForAttempt('push', user, campaign.text)
    }
    return { key: `user ${user}`, write, reads: { broadcast } }
  },
  async setChannels(session) {
    const user = ++lastUser
    if (!(await session.write('setChannels', { user, channels }))) return undefined
    async function notify() {
      const { text, ...notification } = composeNotification(user)
      if (!(await session.write('notify', { ...notification, text }))) return undefined
      if (!(await waitForAttempt('push', user, text))) return undefined
      return !(await waitForAttempt('email', user, text, spreadMs))
    }
    const write = () => session.write('setChannels', { user, channels: ['push'] })
    return { key: `user ${user}`, write, reads: { notify } }
  },
}
