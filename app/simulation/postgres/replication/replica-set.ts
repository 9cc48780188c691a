import type { DatabaseJob } from '../session-types.ts'
import type { ReadReplica } from './read-replica.ts'
import { ReplicationLog } from './replication-log.ts'
import { findReplicationWarnings, replicationWarnings } from './replication-warnings.ts'
import { getPrimaryValues, substituteFunctions } from './standby-sql.ts'

/** The statement of `db.currentPosition`. Its result is replaced with the end of the log. */
export const currentPositionSql = 'select pg_current_wal_lsn() as position'

/** The read replicas of one primary, and the log that they apply. */
export class ReplicaSet<J extends DatabaseJob> {
  readonly log: ReplicationLog
  readonly replicas: ReadReplica<J>[] = []
  #turn = 0
  readonly #warn: (job: DatabaseJob, message: string) => void
  /** The statements that have been searched for differences from a hot standby. */
  readonly #inspected = { primary: new Set<string>(), replica: new Set<string>() }

  constructor(warn: (job: DatabaseJob, message: string) => void) {
    this.#warn = warn
    this.log = new ReplicationLog(warn)
  }

  /** Returns the replicas that are up in turn. If none is up, the one returned refuses the read. */
  choose(): ReadReplica<J> {
    const running = this.replicas.filter(({ health }) => !health.isDown)
    return running.length === 0 ? this.replicas[0]! : running[this.#turn++ % running.length]!
  }

  /** Prepares a job that has arrived. */
  admit(job: J, isReplica: boolean): void {
    const inspected = this.#inspected[isReplica ? 'replica' : 'primary']
    if (!inspected.has(job.sql))
      for (const message of findReplicationWarnings(job, isReplica)) this.#warn(job, message)
    inspected.add(job.sql)
    if (isReplica) {
      if (this.log.startPosition > 0) this.#warn(job, replicationWarnings.diskLoss)
    } else if (!job.readsPosition)
      substituteFunctions(job, () => getPrimaryValues(this.log.getOffset(this.log.endPosition)))
  }

  /** Records a job that the primary has just executed. */
  recordJob(job: J, nowUs: number): void {
    const committedUs = nowUs + Math.round(job.costUs)
    if (this.log.addJob(job, committedUs)) this.notifyReplicas(committedUs)
    if (job.readsPosition && job.result !== null)
      job.result.rows = [{ position: this.log.endPosition }]
  }

  /** Records rows that the primary has committed, but not at the end of a job. */
  recordRows(nowUs: number): void {
    if (this.log.addTransaction([], nowUs)) this.notifyReplicas(nowUs)
  }

  /** Tells the replicas to fetch what the primary has committed until `committedUs`. */
  notifyReplicas(committedUs: number): void {
    for (const replica of this.replicas) replica.requestTransactions(committedUs)
  }
}
