import type { ChallengePlatform } from './challenge-types.ts'

/**
 * The machines, prices, and costs of all challenges. The machines are deliberately slow, so that
 * bottlenecks appear at rates at which every request can be executed.
 */
export const challengePlatform: ChallengePlatform = {
  version: 8,
  zones: ['a', 'b', 'c'],
  sizes: {
    small: { cores: 1, memoryKb: 16, price: 10 },
    medium: { cores: 2, memoryKb: 32, price: 22 },
    large: { cores: 4, memoryKb: 64, price: 48 },
  },
  cacheSizes: {
    small: { memoryKb: 128, price: 20 },
    large: { memoryKb: 512, price: 45 },
  },
  prices: {
    ...{ database: 40, readReplica: 40, disk: 40 },
    ...{ broker: 30, partition: 2, objectStore: 10, cdn: 15 },
  },
  cpu: { requestMs: 5, sendMs: 1, kilobyteMs: 1, stepMs: 0.01 },
  database: {
    linkMs: 1,
    statementMs: 5,
    controlMs: 1,
    commitMs: 3,
    writtenRowMs: 2,
    nestedStatementMs: 0.5,
    rowMs: 0.05,
    examinedRowMs: 0.02,
    pageMs: 0.2,
    replicationDelayMs: 20,
    storageKb: 512,
  },
  cache: { commandMs: 0.5, elementMs: 0.01, replicationDelayMs: 20 },
  objectStore: { requestMs: 2, kilobyteMs: 0, latencyMs: 20, kilobytesPerSecond: 20_000 },
  cdn: { requestMs: 0.2, kilobyteMs: 0, kilobytesPerSecond: 100_000, ttlMs: 60_000 },
  standbyMs: 4,
  broker: { messageMs: 4, logRecordMs: 1, kilobyteMs: 1, storageKb: 64 },
  linkMs: 1,
  restartMs: 2000,
  recoveryMs: 400,
  partitionMs: 600,
  longPauseMs: 4000,
  faultGapMs: 1000,
  client: { attempts: 4, timeoutMs: 1000, retryDelayMs: 250 },
  limits: { instances: 16, databases: 8, caches: 4, partitions: 8 },
}

/** The first version that gives the same verdicts as the current one. */
export const firstEquivalentVersion = 8

/** The first version whose challenges ask for the same handlers as the current ones. */
export const firstCompatibleVersion = 5
