/**
 * The common requests of admin clients that the broker cannot execute. The listener offers them,
 * because a client would otherwise fail without sending anything, and the user would get no notice.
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
  /** Returns the response to a request. */
  refuse(frame: Uint8Array): Uint8Array
}

/** Each request begins with a list of resources, and its response has a result for each. */
const refuseEach =
  <Resource>(resource: WireType<Resource>, result: WireType<NoInfer<Resource>>) =>
  (frame: Uint8Array): Uint8Array => {
    const results = decodeRequestBody(array(resource), frame)
    const type = struct({ throttleMs, results: array(result) as WireType<unknown[]> })
    return encodeResponseBody(type, decodeRequestHeader(frame), { results })
  }

/** A client neither retries this error nor closes its connection. */
const error = constant(int16, KafkaErrorCode.policyViolation)
const message = constant(nullableString, 'Orrery does not support this request.')
const skipList = <Item>(item: WireType<Item>) => constant(array(item), [])
const name = { name: string }
const configResource = { type: int8, ...name }
const configResult = { error, message, ...configResource }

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
]
