/**
 * The requests that the broker cannot execute. The listener offers them, because a client would
 * otherwise fail without sending anything, and the user would get no notice. It does not offer an
 * API such as DescribeCluster, without which clients use an older one that the broker has.
 */
import { KafkaErrorCode, throttleMs } from '../../app/simulation/engine/kafka/kafka-apis.ts'
import {
  decodeRequestBody,
  decodeRequestHeader,
  encodeResponseBody,
} from '../../app/simulation/engine/kafka/kafka-frames.ts'
import {
  array,
  constant,
  convert,
  defineNullableBytes,
  int8,
  int16,
  int32,
  nullableString,
  string,
  struct,
  type WireType,
} from '../../app/simulation/engine/kafka/wire-types.ts'

export interface RefusedApi {
  readonly name: string
  readonly key: number
  readonly version: number
  readonly maxVersion?: number
  /** Says what to change, if removing a call is not enough. */
  readonly advice?: string
  /** Returns the response to a request. Without it, the listener closes the connection. */
  refuse?(frame: Uint8Array): Uint8Array
}

export const transactionAdvice = 'Remove transactional.id, and make the consumers idempotent.'

/** Each request begins with a list of resources, and its response has a result for each. */
const refuseEach =
  <Resource>(resource: WireType<Resource>, result: WireType<NoInfer<Resource>>) =>
  (frame: Uint8Array): Uint8Array => {
    const results = decodeRequestBody(array(resource), frame)
    const type = struct({ throttleMs, results: array(result) as WireType<unknown[]> })
    return encodeResponseBody(type, decodeRequestHeader(frame), { results })
  }

/** The response has one error for the whole request, and is always the same. */
const refuseAll =
  (fields: Record<string, WireType<undefined>>) =>
  (frame: Uint8Array): Uint8Array =>
    encodeResponseBody(struct(fields), decodeRequestHeader(frame), {})

/** A client neither retries this error nor closes its connection. */
const error = constant(int16, KafkaErrorCode.policyViolation)
const messageText = 'Orrery does not support this request.'
const message = constant(nullableString, messageText)
const skipList = <Item>(item: WireType<Item>) => constant(array(item), [])
const name = { name: string }
const configResource = { type: int8, ...name }
const configResult = { error, message, ...configResource }

const emptyList = skipList(string)

/** In a flexible version, a length is one more than the size, and headers and bodies have tags. */
const compactLength = convert(
  int8,
  (length) => length - 1,
  (size) => size + 1,
)
const compactBytes = defineNullableBytes(compactLength)
const compactNull = constant(compactBytes, null)
const compactMessage = constant(compactBytes, Buffer.from(messageText))
const compactEmptyList = constant(compactLength, 0)
const noTags = constant(int8, 0)
const refuseFlexible = (fields: Record<string, WireType<undefined>>) =>
  refuseAll({ headerTags: noTags, throttleMs, error, ...fields, tags: noTags })
const refuseFlexibleList = refuseFlexible({ message: compactMessage, results: compactEmptyList })

const accessControlEntry = struct({
  resourceType: constant(int8, 0),
  resourceName: constant(nullableString, null),
  patternType: constant(int8, 0),
  principal: constant(nullableString, null),
  host: constant(nullableString, null),
  operation: constant(int8, 0),
  permission: constant(int8, 0),
})

const transactionApis = [
  { name: 'AddPartitionsToTxn', key: 24, version: 0 },
  { name: 'AddOffsetsToTxn', key: 25, version: 0 },
  { name: 'EndTxn', key: 26, version: 0 },
  { name: 'TxnOffsetCommit', key: 28, version: 0 },
]

/** Only the tools that operate a cluster use these. */
const operatorApis = [
  { name: 'AlterReplicaLogDirs', key: 34, version: 1 },
  { name: 'CreateDelegationToken', key: 38, version: 1 },
  { name: 'RenewDelegationToken', key: 39, version: 1 },
  { name: 'ExpireDelegationToken', key: 40, version: 1 },
  { name: 'DescribeDelegationToken', key: 41, version: 1 },
  { name: 'AlterClientQuotas', key: 49, version: 0 },
  { name: 'AlterUserScramCredentials', key: 51, version: 0 },
  { name: 'DescribeQuorum', key: 55, version: 0 },
  { name: 'DescribeProducers', key: 61, version: 0 },
  { name: 'DescribeTransactions', key: 65, version: 0 },
]

export const refusedApis: readonly RefusedApi[] = [
  {
    name: 'DeleteTopics',
    key: 20,
    version: 3,
    refuse: refuseEach(
      struct(name),
      struct({ ...name, error: constant(int16, KafkaErrorCode.topicDeletionDisabled) }),
    ),
  },
  {
    name: 'DescribeAcls',
    key: 29,
    version: 1,
    refuse: refuseAll({ throttleMs, error, message, resources: emptyList }),
  },
  {
    name: 'CreateAcls',
    key: 30,
    version: 1,
    refuse: refuseEach(accessControlEntry, struct({ error, message })),
  },
  {
    name: 'DeleteAcls',
    key: 31,
    version: 1,
    refuse: refuseEach(accessControlEntry, struct({ error, message, matches: emptyList })),
  },
  {
    name: 'DescribeConfigs',
    key: 32,
    version: 1,
    refuse: refuseEach(
      struct({ ...configResource, keys: skipList(string) }),
      struct({ ...configResult, configs: skipList(string) }),
    ),
  },
  {
    name: 'AlterConfigs',
    key: 33,
    version: 0,
    refuse: refuseEach(
      struct({ ...configResource, configs: skipList(struct({ ...name, value: string })) }),
      struct(configResult),
    ),
  },
  {
    name: 'DescribeLogDirs',
    key: 35,
    version: 3,
    refuse: refuseFlexible({ results: compactEmptyList }),
  },
  {
    name: 'CreatePartitions',
    key: 37,
    version: 0,
    refuse: refuseEach(
      struct({ ...name, count: constant(int32, 0), assignments: skipList(array(int32)) }),
      struct({ ...name, error, message }),
    ),
  },
  {
    name: 'DeleteGroups',
    key: 42,
    version: 0,
    refuse: refuseEach(struct(name), struct({ ...name, error })),
  },
  {
    name: 'ElectLeaders',
    key: 43,
    version: 1,
    refuse: refuseAll({ throttleMs, error, results: emptyList }),
  },
  {
    name: 'IncrementalAlterConfigs',
    key: 44,
    version: 0,
    refuse: refuseEach(
      struct({
        ...configResource,
        configs: skipList(struct({ ...name, operation: int8, value: string })),
      }),
      struct(configResult),
    ),
  },
  { name: 'AlterPartitionReassignments', key: 45, version: 0, refuse: refuseFlexibleList },
  { name: 'ListPartitionReassignments', key: 46, version: 0, refuse: refuseFlexibleList },
  {
    name: 'OffsetDelete',
    key: 47,
    version: 0,
    refuse: refuseAll({ error, throttleMs, topics: emptyList }),
  },
  {
    name: 'DescribeClientQuotas',
    key: 48,
    version: 0,
    refuse: refuseAll({ throttleMs, error, message, entries: emptyList }),
  },
  {
    name: 'DescribeUserScramCredentials',
    key: 50,
    version: 0,
    // An error for the whole request would crash librdkafka, so one nameless user has the error.
    refuse: refuseFlexible({
      error: constant(int16, KafkaErrorCode.none),
      message: compactNull,
      userCount: constant(compactLength, 1),
      user: constant(compactBytes, new Uint8Array(0)),
      userError: error,
      userMessage: compactMessage,
      credentials: compactEmptyList,
      userTags: noTags,
    }),
  },
  { name: 'UpdateFeatures', key: 57, version: 0, refuse: refuseFlexibleList },
  {
    name: 'ListTransactions',
    key: 66,
    version: 0,
    refuse: refuseFlexible({ unknownStates: compactEmptyList, transactions: compactEmptyList }),
  },
  {
    name: 'ConsumerGroupHeartbeat',
    key: 68,
    version: 0,
    maxVersion: 1,
    advice: 'Set group.protocol to classic.',
    refuse: refuseFlexible({
      error: constant(int16, KafkaErrorCode.unsupportedVersion),
      message: compactMessage,
      memberId: compactNull,
      memberEpoch: constant(int32, 0),
      heartbeatIntervalMs: constant(int32, 0),
      assignment: constant(int8, -1),
    }),
  },
  ...transactionApis.map((api) => ({ ...api, advice: transactionAdvice })),
  ...operatorApis,
]
