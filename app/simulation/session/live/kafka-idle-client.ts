/**
 * Lets an outside Kafka client idle without inputs. The run repeats its heartbeats over the
 * simulated network, so faults still affect its session, and tells the listener whenever a
 * heartbeat or a fetch would get a new answer.
 */
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import { KafkaErrorCode, type KafkaRequest } from '../../engine/kafka/kafka-apis.ts'
import type { KafkaServer } from '../../engine/kafka/kafka-server.ts'
import { ScheduledActionCode } from '../../engine/scheduler/event-action-codes.ts'
import type { Simulation } from '../../engine/simulation.ts'
import type { KafkaMessage } from './kafka-messages.ts'

type Member = KafkaRequest<'heartbeat'>

/** This is a third of the shortest session timeout. */
const heartbeatIntervalUs = 2_000_000

export interface IdleClientPorts {
  readonly sim: Simulation
  readonly instance: ServiceInstance
  readonly server: KafkaServer
  emit(message: KafkaMessage): void
  /** Its response must be passed to {@link IdleKafkaClient.finishHeartbeat}. */
  sendHeartbeat(member: Member): void
}

export class IdleKafkaClient {
  readonly #ports: IdleClientPorts
  /** The latest heartbeat for each group, unless the group has begun a rebalance since then. */
  readonly #heartbeats = new Map<string, { member: Member; isRepeated: boolean }>()
  /** The function that stops watching each topic. */
  readonly #watchedTopics = new Map<string, () => void>()
  #isClosed = false

  constructor(ports: IdleClientPorts) {
    this.#ports = ports
    ports.server.rebalanceListeners.add(this.stopHeartbeats)
  }

  watchTopic(topic: string): void {
    const log = this.#ports.sim.messaging.core.logs.get(topic)
    if (log === undefined || this.#watchedTopics.has(topic)) return
    let isReportDue = false
    const report = (): void => {
      isReportDue = false
      const partitions = log.partitions.map(({ records, end }) => {
        return { start: end - records.length, end }
      })
      this.#ports.emit({ kind: 'bounds', topic, partitions })
    }
    // One report covers all records of a batch.
    const onAppend = (): void => {
      if (!isReportDue) this.#schedule(0, report)
      isReportDue = true
    }
    log.appendListeners.add(onAppend)
    this.#watchedTopics.set(topic, () => log.appendListeners.delete(onAppend))
    report()
  }

  /** Call this when the client itself sends a heartbeat. */
  beginHeartbeat(member: Member): void {
    this.stopHeartbeats(member.groupId)
    this.#heartbeats.set(member.groupId, { member, isRepeated: false })
  }

  finishHeartbeat(member: Member, error: number): void {
    const { server, emit, sendHeartbeat } = this.#ports
    const { groupId, memberId } = member
    const heartbeat = this.#heartbeats.get(groupId)
    if (heartbeat?.member !== member) return
    const sessionTimeoutMs = server.groups.get(groupId)?.getSessionTimeoutMs(memberId)
    if (error !== KafkaErrorCode.none || sessionTimeoutMs === undefined) {
      this.stopHeartbeats(groupId)
      return
    }
    if (!heartbeat.isRepeated) emit({ kind: 'stable', member, sessionTimeoutMs })
    heartbeat.isRepeated = true
    this.#schedule(heartbeatIntervalUs, () => {
      if (this.#heartbeats.get(groupId) === heartbeat) sendHeartbeat(member)
    })
  }

  readonly stopHeartbeats = (groupId: string): void => {
    if (this.#heartbeats.get(groupId)?.isRepeated) this.#ports.emit({ kind: 'unstable', groupId })
    this.#heartbeats.delete(groupId)
  }

  close(): void {
    this.#isClosed = true
    this.#heartbeats.clear()
    this.#ports.server.rebalanceListeners.delete(this.stopHeartbeats)
    for (const stopWatching of this.#watchedTopics.values()) stopWatching()
  }

  /** The task waits while the instance is paused, and it never runs after a crash. */
  #schedule(delayUs: number, task: () => void): void {
    const { sim, instance } = this.#ports
    const run = (): unknown => instance.alive && !this.#isClosed && task()
    sim.scheduler.add(sim.now + delayUs, ScheduledActionCode.callback, instance, run, null, 0, 0)
  }
}
