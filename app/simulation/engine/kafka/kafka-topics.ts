/** Describes, creates, and truncates the log topics of the broker core. */
import type { LogTopicConfig, TopicLog } from '../broker/partitioned-log.ts'
import type { KafkaBrokerContext, KafkaExchange } from './exchange-types.ts'
import { KafkaErrorCode, type KafkaRequest } from './kafka-apis.ts'

/** The only broker of the cluster leads every partition and coordinates every group. */
export const brokerNode = { nodeId: 1, host: 'kafka', port: 9092 }

/** Kafka's `num.partitions`. */
const defaultPartitionCount = 1
const maxPartitionCount = 1_000

type TopicRequest = KafkaRequest<'createTopics'>['topics'][number]
type Warn = (message: string) => void

/** Returns an error code if a topic that does not exist cannot be created. */
function checkNewTopic({ broker }: KafkaBrokerContext, topic: string, warn: Warn): number {
  if (!/^(?!\.\.?$)[\w.-]{1,249}$/.test(topic)) return KafkaErrorCode.invalidTopic
  // Kafka's metrics do not distinguish a period from an underscore.
  const isSimilar = (name: string) => name.replaceAll('.', '_') === topic.replaceAll('.', '_')
  if ([...broker.core.logs.keys()].some(isSimilar)) return KafkaErrorCode.invalidTopic
  if (broker.capacity?.pricesLogs) {
    warn(`The log '${topic}' does not exist. To use it, add it to \`logs\` in system.ts.`)
    return KafkaErrorCode.policyViolation
  }
  if (broker.core.countGroups(topic) > 0 || broker.core.exchanges.has(topic)) {
    warn(
      `'${topic}' is already an exchange or a topic without partitions, so a Kafka client cannot use it. To share it with the SDK, add it to \`topics\` in lab.ts.`,
    )
    return KafkaErrorCode.invalidTopic
  }
  return KafkaErrorCode.none
}

function describePartitions(log: TopicLog) {
  const { nodeId } = brokerNode
  const replication = { leader: nodeId, replicas: [nodeId], inSyncReplicas: [nodeId] }
  return log.partitions.map((_, partition) => ({ error: 0, partition, ...replication }))
}

export function describeTopics(
  context: KafkaBrokerContext,
  { request, respond, warn }: KafkaExchange<'metadata'>,
): void {
  const { broker } = context
  const { logs } = broker.core
  const ensureTopic = (name: string): number => {
    if (logs.has(name)) return KafkaErrorCode.none
    if (!request.allowsCreation) return KafkaErrorCode.unknownTopicOrPartition
    const error = checkNewTopic(context, name, warn)
    const retentionUs = Number.POSITIVE_INFINITY
    if (error !== 0) return error
    broker.declareLog({ name, partitions: defaultPartitionCount, retentionUs })
    // Kafka answers before the topic exists. A producer retries, but `subscribe` fails.
    return KafkaErrorCode.unknownTopicOrPartition
  }
  const names = request.topics ?? [...logs.keys()]
  respond({
    brokers: [{ ...brokerNode, rack: null }],
    clusterId: 'orrery',
    controllerId: brokerNode.nodeId,
    topics: names.map((topic) => {
      const error = ensureTopic(topic)
      const partitions = error === KafkaErrorCode.none ? describePartitions(logs.get(topic)!) : []
      return { error, topic, isInternal: false, partitions }
    }),
  })
}

export function createTopics(
  context: KafkaBrokerContext,
  { request, respond, warn }: KafkaExchange<'createTopics'>,
): void {
  respond({
    topics: request.topics.map((entry) => {
      const error = createTopic(context, entry, request.isDryRun, warn)
      return { topic: entry.topic, error, message: null }
    }),
  })
}

/** These settings have their default, or concern only the files and the replicas of a broker. */
const neutralSettingPattern =
  /^((compression\.type|min\.compaction\.lag\.ms|min\.cleanable\.dirty\.ratio|(segment|flush|index)\.[\w.]+|delete\.retention\.ms|unclean\.leader\.election\.enable)=.*|min\.insync\.replicas=1|retention\.bytes=-1|message\.timestamp\.type=CreateTime)$/

function createTopic(
  context: KafkaBrokerContext,
  { topic, partitionCount, replicationFactor, assignments, configs }: TopicRequest,
  isDryRun: boolean,
  warn: Warn,
): number {
  if (context.broker.core.logs.has(topic)) return KafkaErrorCode.topicAlreadyExists
  const error = checkNewTopic(context, topic, warn)
  if (error !== 0) return error
  const partitions =
    assignments.length || (partitionCount === -1 ? defaultPartitionCount : partitionCount)
  if (partitions > maxPartitionCount)
    warn(`In the simulation, a topic can have at most ${maxPartitionCount} partitions.`)
  if (partitions < 1 || partitions > maxPartitionCount) return KafkaErrorCode.invalidPartitions
  if (replicationFactor > 1)
    warn('The simulation has one Kafka broker, so the replicationFactor must be 1.')
  if (Math.abs(replicationFactor) !== 1) return KafkaErrorCode.invalidReplicationFactor
  const cleanup = readCleanupSettings(configs, warn)
  if (cleanup === null) return KafkaErrorCode.invalidConfig
  if (!isDryRun) context.broker.declareLog({ name: topic, partitions, ...cleanup })
  return KafkaErrorCode.none
}

/**
 * Returns null if a setting is invalid or not available. Kafka never compacts the newest segment,
 * which by default lasts for a week or 1 GB, so a compacted topic keeps all records of a run.
 */
function readCleanupSettings(
  configs: TopicRequest['configs'],
  warn: Warn,
): Pick<LogTopicConfig, 'retentionUs' | 'cleanupPolicies'> | null {
  let retentionMs = -1
  let cleanupPolicies = ['delete']
  for (const { name, value } of configs) {
    if (name === 'retention.ms') {
      if (!/^(-1|\d+)$/.test(value)) return null
      retentionMs = Number(value)
    } else if (name === 'cleanup.policy') {
      cleanupPolicies = value.split(',').map((policy) => policy.trim())
      if (!cleanupPolicies.every((policy) => /^(compact|delete)$/.test(policy))) return null
    } else if (!neutralSettingPattern.test(`${name}=${value}`)) {
      warn(`The topic setting ${name}=${value} is not available in the simulation. Remove it.`)
      return null
    }
  }
  const segmentLimit = configs.find(({ name }) => /^segment\.(ms|bytes)$/.test(name))
  if (cleanupPolicies.includes('compact') && segmentLimit !== undefined) {
    warn(
      `Log compaction is not available in the simulation, so a compacted topic cannot set ${segmentLimit.name}. Remove that setting.`,
    )
    return null
  }
  const expires = retentionMs >= 0 && cleanupPolicies.includes('delete')
  return { retentionUs: expires ? retentionMs * 1000 : Number.POSITIVE_INFINITY, cleanupPolicies }
}

/** The offset that stands for the end of a partition. */
const highWatermarkOffset = -1

export function deleteRecords(
  { broker }: KafkaBrokerContext,
  { request, respond }: KafkaExchange<'deleteRecords'>,
): void {
  const partitions = request.partitions.map(({ topic, partition, offset }) => {
    const refuse = (error: number) => ({ topic, partition, lowWatermark: -1, error })
    const log = broker.core.logs.get(topic)
    const stored = log?.partitions[partition]
    if (!log || !stored) return refuse(KafkaErrorCode.unknownTopicOrPartition)
    if (!log.cleanupPolicies.includes('delete')) return refuse(KafkaErrorCode.policyViolation)
    const start = offset === highWatermarkOffset ? stored.end : offset
    if (start < 0 || start > stored.end) return refuse(KafkaErrorCode.offsetOutOfRange)
    broker.core.deleteRecordsBefore(log, partition, start)
    const lowWatermark = stored.end - stored.records.length
    return { topic, partition, lowWatermark, error: KafkaErrorCode.none }
  })
  respond({ partitions })
}
