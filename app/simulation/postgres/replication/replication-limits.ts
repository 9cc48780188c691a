/** Finds SQL that would behave differently on a read replica than on a hot standby. */
import type { DatabaseJob } from '../session-types.ts'
import { splitSqlScript } from '../sql/tokenizer.ts'
import { replicationFunctionPattern } from './standby-sql.ts'

type Rule = readonly [pattern: RegExp, message: string]

const commonRules: readonly Rule[] = [
  [
    /\b(?:pg_stat_replication|pg_stat_wal_receiver|pg_replication_slots|pg_wal_replay_\w+|pg_is_wal_replay_paused|pg_promote|in_hot_standby)\b/i,
    'The views, settings, and control functions of replication, such as pg_stat_replication and pg_promote(), do not know the simulated read replicas. Use pg_is_in_recovery(), or compare pg_current_wal_lsn() with pg_last_wal_replay_lsn().',
  ],
  [
    /^wait\s+for\b/i,
    'WAIT FOR LSN does not know the positions of the simulated read replicas. Repeat a query of pg_last_wal_replay_lsn() until it reaches the position of the commit.',
  ],
]

const primaryRules: readonly Rule[] = [
  ...commonRules,
  [
    /\bsynchronous_commit\b.*\bremote_/is,
    'Read replicas are always asynchronous in the simulation, so synchronous_commit does not wait for them as it does for a synchronous standby. Wait until pg_last_wal_replay_lsn() reaches the position of the commit.',
  ],
  [
    /^(?:do|create\s+(?:or\s+replace\s+)?(?:function|procedure))\b.*\b(?:refresh\s+materialized|(?:create|alter|drop)\s+(?:unique\s+|materialized\s+)?(?:table|index|view))\b/is,
    'A read replica does not repeat a schema change or the refresh of a materialized view that a function or a DO block makes during the run, although a hot standby receives it. Send it as a separate statement.',
  ],
  [
    new RegExp(String.raw`^(?:create|alter|prepare)\b.*${replicationFunctionPattern.source}`, 'is'),
    'In a stored definition, functions such as pg_current_wal_lsn() and pg_last_wal_replay_lsn() do not report the state of the simulated replicas. Call them directly in a query.',
  ],
]

const replicaRules: readonly Rule[] = [
  ...commonRules,
  [
    /\b(?:pg_sequences\b|pg_sequence_last_value\b|from\s+\S+_seq\b)/i,
    'A read replica does not receive the values of sequences, although a hot standby does. Read the sequence on the primary.',
  ],
  [
    /\b(?:xmin|txid_\w+|pg_current_(?:xact_id|snapshot))\b/i,
    'A read replica has its own transaction IDs, but a hot standby has those of its primary. Use a version column instead.',
  ],
]

/** Returns the reason why a job must be refused, if there is one. */
export function findUnsupportedSql(
  { sql, control }: DatabaseJob,
  isReplica: boolean,
): string | undefined {
  const rules = isReplica ? replicaRules : primaryRules
  // A replica starts with the results of the migrations.
  const statements = splitSqlScript(sql).filter(
    (it) => control !== 'migrate' || !/^do\b/i.test(it.sql),
  )
  return rules.find(([pattern]) => statements.some((it) => pattern.test(it.sql)))?.[1]
}

const unloggedPattern =
  /\bcreate\s+unlogged\s+table\s+(?:if\s+not\s+exists\s+)?(?:\w+\.)?"?(\w+)|\b(\w+)"?\s+set\s+unlogged\b/gi

export const listUnloggedTables = (sql: string): string[] =>
  [...sql.matchAll(unloggedPattern)].map(([, created, altered]) =>
    (created ?? altered!).toLowerCase(),
  )
