/** Runs statements in several sessions in a given order, on embedded backends or on a server. */
import pg from 'pg'
import type { BackendReply } from '../../app/simulation/postgres/wire/cluster-interface.ts'
import { PgMessageWriter } from '../../app/simulation/postgres/wire/message-writer.ts'
import {
  createEmptyPgDescription,
  PgResponseParser,
} from '../../app/simulation/postgres/wire/response-parser.ts'
import type { PgliteTransport } from '../../workers/postgres/embedded/pglite-transport.ts'

export const blocked = 'blocked'

/** An outcome is {@link blocked}, an SQLSTATE, or a command with its row count and its rows. */
export interface TestSession {
  /** A statement with a timeout is never reported as blocked. */
  execute(sql: string, hasTimeout: boolean): Promise<string>
  /** Returns the outcome of a statement that was blocked. */
  poll(): Promise<string>
  /** Signals a session, and returns the outcome of its statement if that was blocked. */
  signal(signal: 'cancel' | 'terminate'): Promise<string>
}

/** A backend checks for a deadlock before it counts as blocked, so the last to wait fails. */
const settings = [
  ['deadlock_timeout', '1ms'],
  ['log_lock_waits', 'on'],
  ['client_min_messages', 'log'],
] as const

const formatResult = (command: string, rowCount: number | null, rows: unknown[]): string =>
  `${command} ${rowCount ?? 0} ${JSON.stringify(rows)}`

export function createEmbeddedSessions(port: PgliteTransport): () => Promise<TestSession> {
  let nowUs = 0
  return async () => {
    const { processId } = port.connect('postgres', settings)
    let isBlocked = false
    const finish = (first: BackendReply): string => {
      let reply = first
      while (reply.state === 'waiting' && Number.isFinite(reply.wakeUs)) {
        nowUs = Math.max(nowUs, reply.wakeUs)
        port.clock(nowUs)
        reply = port.resume(processId)
      }
      isBlocked = reply.state === 'waiting'
      if (reply.state === 'waiting') return blocked
      const response = new PgResponseParser(port, Date)
      response.read(reply.length, createEmptyPgDescription())
      const { error, tag, rowCount, rows } = response
      return error?.code ?? formatResult(tag.split(' ')[0]!, rowCount, rows)
    }
    return {
      async execute(sql) {
        const wire = new PgMessageWriter(port)
        wire.query(sql)
        return finish(port.send(processId, wire.take()))
      },
      poll: async () =>
        port.listWoken().includes(processId) ? finish(port.resume(processId)) : blocked,
      async signal(signal) {
        const wasBlocked = isBlocked
        port.signal(processId, signal)
        const outcome = finish(port.resume(processId))
        return wasBlocked ? outcome : ''
      },
    }
  }
}

export function createServerSessions(
  config: pg.ClientConfig,
  monitor: pg.Client,
): () => Promise<TestSession> {
  const options = settings.map((setting) => `-c ${setting.join('=')}`).join(' ')
  const ask = async (sql: string): Promise<boolean> =>
    (await monitor.query(`select ${sql} as it`)).rows[0].it
  return async () => {
    const client = new pg.Client({ ...config, options })
    client.on('error', () => {})
    await client.connect()
    const processId: number = Reflect.get(client, 'processID')
    let pending: Promise<string> | null = null
    /** Whether the backend has looked for a deadlock and has not acquired the lock since. */
    let isChecked = false
    client.on('notice', ({ message = '' }) => {
      if (/^process \d+ (still waiting|acquired)/.test(message))
        isChecked = message.includes('still')
    })
    const poll = async (): Promise<string> => {
      for (;;) {
        const wasChecked = isChecked
        const isWaiting = await ask(`pg_blocking_pids(${processId}) <> '{}'`)
        const outcome = await Promise.race([pending!, isWaiting])
        if (typeof outcome === 'string') {
          pending = null
          return outcome
        }
        if (outcome && wasChecked && isChecked) return blocked
      }
    }
    return {
      async execute(sql, hasTimeout) {
        isChecked = false
        const result = client.query(sql).then(
          (results) => {
            const { command, rowCount, rows } = [results].flat().at(-1)!
            return formatResult(command, rowCount, rows)
          },
          async ({ code }) => {
            // The server reports an error before it releases the locks of the transaction.
            await client.query('').catch(() => {})
            return code
          },
        )
        if (hasTimeout) return result
        pending = result
        return poll()
      },
      poll,
      async signal(signal) {
        await ask(`pg_${signal}_backend(${processId})`)
        const outcome = (await pending) ?? ''
        pending = null
        const exists = `exists (select from pg_stat_activity where pid = ${processId})`
        while (signal === 'terminate' && (await ask(exists)));
        return outcome
      },
    }
  }
}
