/** The requests that the broker understands, as Kafka's protocol guide defines them. */
import {
  array,
  boolean,
  bytes,
  constant,
  convert,
  int8,
  int16,
  int32,
  int64,
  nullableArray,
  nullableString,
  type StructValue,
  since,
  string,
  struct,
  type WireType,
  type WireValue,
} from './wire-types.ts'

export const KafkaErrorCode = {
  none: 0,
  offsetOutOfRange: 1,
  corruptMessage: 2,
  unknownTopicOrPartition: 3,
  messageTooLarge: 10,
  offsetMetadataTooLarge: 12,
  invalidTopic: 17,
  invalidRequiredAcks: 21,
  illegalGeneration: 22,
  inconsistentGroupProtocol: 23,
  unknownMemberId: 25,
  invalidSessionTimeout: 26,
  rebalanceInProgress: 27,
  unsupportedSaslMechanism: 33,
  unsupportedVersion: 35,
  topicAlreadyExists: 36,
  invalidPartitions: 37,
  invalidReplicationFactor: 38,
  invalidConfig: 40,
  policyViolation: 44,
  outOfOrderSequenceNumber: 45,
  invalidProducerEpoch: 47,
  transactionalIdAuthorizationFailed: 53,
  storageError: 56,
  saslAuthenticationFailed: 58,
  topicDeletionDisabled: 73,
  unsupportedCompressionType: 76,
  invalidRecord: 87,
} as const

export interface TopicPartition {
  readonly topic: string
  readonly partition: number
}

/** The protocol nests partitions in their topics. This type has one entry for each partition. */
function partitions<Fields extends Record<string, WireType<unknown>>>(fields: Fields) {
  type Entry = TopicPartition & StructValue<Fields>
  const entryType = struct({ partition: int32, ...fields }) as WireType<unknown> as WireType<Entry>
  return convert(
    array(struct({ topic: string, entries: array(entryType) })),
    (topics): Entry[] =>
      topics.flatMap(({ topic, entries }) => entries.map((entry) => ({ ...entry, topic }))),
    (all) => {
      const topics: { topic: string; entries: Entry[] }[] = []
      for (const entry of all) {
        if (topics.at(-1)?.topic !== entry.topic) topics.push({ topic: entry.topic, entries: [] })
        topics.at(-1)!.entries.push(entry)
      }
      return topics
    },
  )
}

/** The broker has no quotas, so it never delays a client. */
export const throttleMs = constant(int32, 0)
const throttleMsSince = (version: number) => constant(int32, 0, version)
const error = int16
const node = { nodeId: int32, host: string, port: int32 }
const member = { groupId: string, generation: int32, memberId: string }

/**
 * The lab's own clients are offered only `version`: the oldest that has headers and the other
 * features of kafkajs. Outside clients can choose any from `minVersion` to `maxVersion`.
 */
export const kafkaApis = {
  produce: {
    key: 0,
    version: 3,
    // Clients use zstd only with this version and version 10 of Fetch.
    maxVersion: 7,
    request: struct({
      transactionalId: nullableString,
      acks: int16,
      timeoutMs: int32,
      partitions: partitions({ batch: bytes }),
    }),
    response: struct({
      partitions: partitions({
        error,
        offset: int64,
        logAppendTime: constant(int64, -1),
        logStartOffset: since(5, int64, -1),
      }),
      throttleMs,
    }),
  },
  fetch: {
    key: 1,
    version: 4,
    maxVersion: 10,
    request: struct({
      replicaId: int32,
      maxWaitMs: int32,
      minBytes: int32,
      maxBytes: int32,
      isolationLevel: int8,
      // The broker declines every fetch session, so each request lists all its partitions.
      sessionId: constant(int32, 0, 7),
      sessionEpoch: constant(int32, -1, 7),
      partitions: partitions({
        leaderEpoch: constant(int32, -1, 9),
        offset: int64,
        logStartOffset: constant(int64, -1, 5),
        maxBytes: int32,
      }),
      forgottenPartitions: constant(partitions({}), [], 7),
    }),
    response: struct({
      throttleMs,
      sessionError: constant(error, 0, 7),
      sessionId: constant(int32, 0, 7),
      partitions: partitions({
        error,
        highWatermark: int64,
        lastStableOffset: int64,
        logStartOffset: since(5, int64, -1),
        abortedTransactionCount: constant(int32, 0),
        batch: bytes,
      }),
    }),
  },
  listOffsets: {
    key: 2,
    version: 1,
    maxVersion: 2,
    request: struct({
      replicaId: int32,
      isolationLevel: constant(int8, 0, 2),
      partitions: partitions({ timestamp: int64 }),
    }),
    response: struct({
      throttleMs: throttleMsSince(2),
      partitions: partitions({ error, timestamp: int64, offset: int64 }),
    }),
  },
  metadata: {
    key: 3,
    version: 4,
    // The reader of kafka-go knows only versions 1 and 6.
    maxVersion: 6,
    request: struct({ topics: nullableArray(string), allowsCreation: boolean }),
    response: struct({
      throttleMs,
      brokers: array(struct({ ...node, rack: nullableString })),
      clusterId: string,
      controllerId: int32,
      topics: array(
        struct({
          error,
          topic: string,
          isInternal: boolean,
          partitions: array(
            struct({
              error,
              partition: int32,
              leader: int32,
              replicas: array(int32),
              inSyncReplicas: array(int32),
              offlineReplicas: constant(array(int32), [], 5),
            }),
          ),
        }),
      ),
    }),
  },
  offsetCommit: {
    key: 8,
    version: 2,
    request: struct({
      ...member,
      retentionMs: int64,
      partitions: partitions({ offset: int64, metadata: string }),
    }),
    response: struct({ partitions: partitions({ error }) }),
  },
  offsetFetch: {
    key: 9,
    minVersion: 1,
    version: 2,
    request: struct({ groupId: string, partitions: partitions({}) }),
    response: struct({
      partitions: partitions({ offset: int64, metadata: string, error }),
      error: since(2, error, 0),
    }),
  },
  findCoordinator: {
    key: 10,
    version: 0,
    maxVersion: 2,
    request: struct({ key: string, keyType: constant(int8, 0, 1) }),
    response: struct({
      throttleMs: throttleMsSince(1),
      error,
      message: constant(nullableString, null, 1),
      ...node,
    }),
  },
  joinGroup: {
    key: 11,
    minVersion: 0,
    version: 1,
    maxVersion: 2,
    request: struct({
      groupId: string,
      sessionTimeoutMs: int32,
      rebalanceTimeoutMs: since(1, int32, -1),
      memberId: string,
      protocolType: string,
      protocols: array(struct({ name: string, metadata: bytes })),
    }),
    response: struct({
      throttleMs: throttleMsSince(2),
      error,
      generation: int32,
      protocol: string,
      leaderId: string,
      memberId: string,
      members: array(struct({ memberId: string, metadata: bytes })),
    }),
  },
  heartbeat: { key: 12, version: 0, request: struct(member), response: struct({ error }) },
  leaveGroup: {
    key: 13,
    version: 0,
    request: struct({ groupId: string, memberId: string }),
    response: struct({ error }),
  },
  syncGroup: {
    key: 14,
    version: 0,
    request: struct({
      ...member,
      assignments: array(struct({ memberId: string, assignment: bytes })),
    }),
    response: struct({ error, assignment: bytes }),
  },
  describeGroups: {
    key: 15,
    version: 0,
    request: struct({ groupIds: array(string) }),
    response: array(
      struct({
        error,
        groupId: string,
        state: string,
        protocolType: string,
        protocol: string,
        members: array(
          struct({
            memberId: string,
            clientId: string,
            host: string,
            metadata: bytes,
            assignment: bytes,
          }),
        ),
      }),
    ),
  },
  listGroups: {
    key: 16,
    version: 0,
    request: struct({}),
    response: struct({ error, groups: array(struct({ groupId: string, protocolType: string })) }),
  },
  apiVersions: {
    key: 18,
    minVersion: 0,
    version: 2,
    request: struct({}),
    response: struct({
      error,
      apis: array(struct({ key: int16, minVersion: int16, maxVersion: int16 })),
      throttleMs: throttleMsSince(1),
    }),
  },
  createTopics: {
    key: 19,
    version: 1,
    maxVersion: 4,
    request: struct({
      topics: array(
        struct({
          topic: string,
          partitionCount: int32,
          replicationFactor: int16,
          assignments: array(struct({ partition: int32, replicas: array(int32) })),
          configs: array(struct({ name: string, value: string })),
        }),
      ),
      timeoutMs: int32,
      isDryRun: boolean,
    }),
    response: struct({
      throttleMs: throttleMsSince(2),
      topics: array(struct({ topic: string, error, message: nullableString })),
    }),
  },
  deleteRecords: {
    key: 21,
    version: 0,
    maxVersion: 1,
    request: struct({ partitions: partitions({ offset: int64 }), timeoutMs: int32 }),
    response: struct({ throttleMs, partitions: partitions({ lowWatermark: int64, error }) }),
  },
  initProducerId: {
    key: 22,
    version: 0,
    request: struct({ transactionalId: nullableString, timeoutMs: int32 }),
    response: struct({ throttleMs, error, producerId: int64, epoch: int16 }),
  },
} as const

/** The partitions that the leader of a consumer group has assigned to one member. */
export const memberAssignment = struct({ version: int16, partitions: partitions({}) })

export type KafkaApiName = keyof typeof kafkaApis
export type KafkaRequest<Name extends KafkaApiName> = WireValue<(typeof kafkaApis)[Name]['request']>
export type KafkaResponse<Name extends KafkaApiName> = WireValue<
  (typeof kafkaApis)[Name]['response']
>
