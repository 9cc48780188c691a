/** The commands whose state belongs to a connection: watched keys and subscriptions. */
import type { Command, CommandTable } from './command-arguments.ts'
import { compileGlob } from './key-commands.ts'

export interface PublishedMessage {
  readonly channel: string
  readonly message: string
  /** Present if the subscription is to a pattern. */
  readonly pattern?: string
}

/** What the server knows about one connection. */
export class CacheSession {
  /** The version that each key had when it was first watched. */
  readonly watchedKeys = new Map<string, number>()
  readonly channels = new Set<string>()
  readonly patterns = new Map<string, RegExp>()
  readonly id: number
  readonly push: (message: PublishedMessage) => void

  constructor(id: number, push: CacheSession['push']) {
    this.id = id
    this.push = push
  }
}

/** `getSession` returns the session of the running command. */
export function createSessionCommands(
  subscribers: Set<CacheSession>,
  getSession: () => CacheSession,
): CommandTable {
  const changeSubscriptions = (
    apply: (session: CacheSession, names: string[]) => void,
  ): Command => [
    0,
    (_db, names) => {
      const session = getSession()
      apply(session, names)
      subscribers.add(session)
      return session.channels.size + session.patterns.size
    },
  ]
  const unsubscribe = (kind: 'channels' | 'patterns'): Command =>
    changeSubscriptions((session, names) => {
      if (names.length === 0) session[kind].clear()
      for (const name of names) session[kind].delete(name)
    })
  return {
    WATCH: [
      1,
      (db, keys) => {
        const { watchedKeys } = getSession()
        for (const key of keys) if (!watchedKeys.has(key)) watchedKeys.set(key, db.getVersion(key))
        return 'OK'
      },
    ],
    // The client closes the connection when it has the reply.
    QUIT: [0, () => 'OK'],
    UNWATCH: [
      0,
      () => {
        getSession().watchedKeys.clear()
        return 'OK'
      },
    ],
    SUBSCRIBE: changeSubscriptions(({ channels }, names) => {
      for (const name of names) channels.add(name)
    }),
    PSUBSCRIBE: changeSubscriptions(({ patterns }, names) => {
      for (const name of names) patterns.set(name, compileGlob(name))
    }),
    UNSUBSCRIBE: unsubscribe('channels'),
    PUNSUBSCRIBE: unsubscribe('patterns'),
    PUBLISH: [
      2,
      (db, [channel, message]) => {
        let receivers = 0
        for (const { channels, patterns, push } of db.order.sort(
          subscribers,
          ({ id }) => `${id}`,
        )) {
          const copies: PublishedMessage[] = channels.has(channel) ? [{ channel, message }] : []
          for (const pattern of db.order.sort(patterns.keys())) {
            if (patterns.get(pattern)!.test(channel)) copies.push({ channel, message, pattern })
          }
          for (const copy of copies) push(copy)
          receivers += copies.length
        }
        db.stats.examined += receivers
        return receivers
      },
    ],
  }
}
