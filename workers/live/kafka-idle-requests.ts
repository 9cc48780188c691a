/**
 * Answers the requests of an idle Kafka consumer from what the run has reported, so that they do
 * not become inputs. `app/simulation/session/live/kafka-idle-client.ts` is the other half.
 */
import { isDeepStrictEqual } from 'node:util'
import {
  KafkaErrorCode,
  type KafkaRequest,
  type KafkaResponse,
} from '../../app/simulation/engine/kafka/kafka-apis.ts'
import type {
  KafkaMessage,
  PartitionBounds,
} from '../../app/simulation/session/live/kafka-messages.ts'

type Member = KafkaRequest<'heartbeat'>

/** A member whose heartbeats the run repeats, or has repeated until a rebalance began. */
interface Membership {
  readonly member: Member
  readonly sessionTimer: NodeJS.Timeout
  isStable: boolean
  lastCommit?: KafkaRequest<'offsetCommit'>
}

/** The longest delay that a timer of Node.js accepts. */
const maxTimerMs = 2 ** 31 - 1

/** Belongs to one connection. */
export class IdleRequests {
  readonly #bounds = new Map<string, readonly PartitionBounds[]>()
  readonly #memberships = new Map<string, Membership>()
  readonly #onSessionTimeout: (member: Member) => void
  #wakeFetch = (): void => {}

  /** The broker cannot notice that a client has become silent, so the callback must remove it. */
  constructor(onSessionTimeout: (member: Member) => void) {
    this.#onSessionTimeout = onSessionTimeout
  }

  receive(message: Exclude<KafkaMessage, { kind: 'response' }>): void {
    if (message.kind === 'bounds') {
      this.#bounds.set(message.topic, message.partitions)
      this.#wakeFetch()
    } else if (message.kind === 'stable') {
      const { member, sessionTimeoutMs } = message
      this.endMembership(member.groupId)
      const sessionTimer = setTimeout(() => {
        this.endMembership(member.groupId)
        this.#onSessionTimeout(member)
      }, sessionTimeoutMs)
      this.#memberships.set(member.groupId, { member, sessionTimer, isStable: true })
    } else {
      const membership = this.#memberships.get(message.groupId)
      if (membership !== undefined) membership.isStable = false
    }
  }

  endMembership(groupId: string): void {
    clearTimeout(this.#memberships.get(groupId)?.sessionTimer)
    this.#memberships.delete(groupId)
  }

  /** Extends the member's session. Returns false if the broker must answer. */
  answerHeartbeat({ groupId, generation, memberId }: Member): boolean {
    const membership = this.#memberships.get(groupId)
    if (!isDeepStrictEqual(membership?.member, { groupId, generation, memberId })) return false
    membership!.sessionTimer.refresh()
    return membership!.isStable
  }

  /** The Java client commits its offsets every five seconds, even if they have not changed. */
  answerCommit(request: KafkaRequest<'offsetCommit'>): KafkaResponse<'offsetCommit'> | null {
    const { lastCommit } = this.#memberships.get(request.groupId) ?? {}
    if (!this.answerHeartbeat(request) || !isDeepStrictEqual(request, lastCommit)) return null
    return { partitions: request.partitions.map((it) => ({ ...it, error: KafkaErrorCode.none })) }
  }

  noteCommit(request: KafkaRequest<'offsetCommit'>, response: KafkaResponse<'offsetCommit'>): void {
    const membership = this.#memberships.get(request.groupId)
    if (membership === undefined) return
    if (response.partitions.every(({ error }) => error === 0)) membership.lastCommit = request
    else delete membership.lastCommit
  }

  hasBounds({ partitions }: KafkaRequest<'fetch'>): boolean {
    return partitions.every(({ topic }) => this.#bounds.has(topic))
  }

  /** Waits for the request's `maxWaitMs`. Returns null as soon as the broker must answer. */
  answerFetch(request: KafkaRequest<'fetch'>): Promise<KafkaResponse<'fetch'> | null> {
    const waitMs = request.minBytes > 0 ? Math.min(request.maxWaitMs, maxTimerMs) : 0
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(this.#findEmptyResponse(request)), waitMs).unref()
      this.#wakeFetch = (): void => {
        if (this.#findEmptyResponse(request) !== null) return
        clearTimeout(timer)
        resolve(null)
      }
      this.#wakeFetch()
    })
  }

  #findEmptyResponse({ partitions }: KafkaRequest<'fetch'>): KafkaResponse<'fetch'> | null {
    const entries: KafkaResponse<'fetch'>['partitions'] = []
    for (const { topic, partition, offset } of partitions) {
      const bounds = this.#bounds.get(topic)?.[partition]
      if (bounds?.end !== offset) return null
      entries.push({
        ...{ topic, partition, error: KafkaErrorCode.none, batch: new Uint8Array(0) },
        ...{ highWatermark: offset, lastStableOffset: offset, logStartOffset: bounds.start },
      })
    }
    return { partitions: entries }
  }

  close(): void {
    for (const groupId of this.#memberships.keys()) this.endMembership(groupId)
  }
}
