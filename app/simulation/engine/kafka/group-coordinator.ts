/**
 * Coordinates one consumer group with Kafka's classic protocol. In a rebalance, every member joins
 * again, and the leader among them assigns the partitions for the new generation.
 */
import type { ServiceInstance } from '../instances/instance.ts'
import { type KafkaBrokerContext, type KafkaExchange, startBrokerTimer } from './exchange-types.ts'
import { GroupOffsets } from './group-offsets.ts'
import { KafkaErrorCode, type KafkaRequest, type KafkaResponse } from './kafka-apis.ts'
import { readAssignment } from './member-assignment.ts'

/** Kafka's defaults for `group.min.session.timeout.ms` and `group.max.session.timeout.ms`. */
const minSessionTimeoutMs = 6_000
const maxSessionTimeoutMs = 1_800_000
/** `group.initial.rebalance.delay.ms`. Kafka's default of 3 s would outlast many runs. */
const initialRebalanceDelayMs = 20

const noBytes = new Uint8Array(0)
const noTimer = (): void => {}

interface Member {
  readonly id: string
  readonly client: ServiceInstance
  readonly clientId: string
  settings: KafkaRequest<'joinGroup'>
  assignment: Uint8Array
  /** The requests that wait for the other members and for the leader's assignment. */
  join: KafkaExchange<'joinGroup'> | null
  sync: KafkaExchange<'syncGroup'> | null
  cancelSessionTimer: () => void
}

export class GroupCoordinator {
  readonly id: string
  readonly offsets: GroupOffsets
  readonly #context: KafkaBrokerContext
  /** The oldest member is the leader. */
  readonly #members = new Map<string, Member>()
  /** Kafka calls a group `Dead` if it does not exist. */
  #state: 'Dead' | 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' = 'Dead'
  #generation = 0
  #protocol = ''
  /** It is `consumer`, except for other uses of groups, such as the workers of Kafka Connect. */
  #protocolType = ''
  #joinedCount = 0
  /** The members that have not yet asked for their assignment in this generation. */
  #unsynced = new Set<Member>()
  /** Whether a group that was empty still waits for further members. */
  #isDelayed = false
  #cancelRebalanceTimer = noTimer

  constructor(context: KafkaBrokerContext, id: string) {
    this.#context = context
    this.id = id
    this.offsets = new GroupOffsets(context, id)
  }

  join(exchange: KafkaExchange<'joinGroup'>): void {
    const { request, client, clientId } = exchange
    const error = this.#findJoinError(request)
    if (error !== 0) {
      rejectJoin(exchange, error)
      return
    }
    const wasEmpty = this.#members.size === 0
    const known = this.#members.get(request.memberId)
    const member = known ?? this.#addMember(client, clientId, request)
    member.join = exchange
    this.#protocolType = request.protocolType
    // A follower that repeats its request has missed the response. It needs no rebalance.
    const isRepetition =
      known !== undefined &&
      JSON.stringify(known.settings.protocols) === JSON.stringify(request.protocols) &&
      (this.#state === 'CompletingRebalance' ||
        (this.#state === 'Stable' && known !== this.#leader))
    member.settings = request
    if (isRepetition) this.#answerJoin(member)
    else if (wasEmpty || this.#isDelayed) this.#delayFirstRebalance()
    else this.#rebalance()
  }

  sync(exchange: KafkaExchange<'syncGroup'>): void {
    const { request } = exchange
    const error = this.heartbeat(request)
    if (error !== 0) {
      exchange.respond({ error, assignment: noBytes })
      return
    }
    const member = this.#members.get(request.memberId)!
    member.sync = exchange
    if (this.#unsynced.delete(member) && this.#unsynced.size === 0) this.#cancelRebalanceTimer()
    if (this.#state === 'CompletingRebalance' && member === this.#leader) {
      this.#state = 'Stable'
      for (const { memberId, assignment } of request.assignments) {
        const assignee = this.#members.get(memberId)
        if (assignee !== undefined) assignee.assignment = assignment
      }
    }
    if (this.#state !== 'Stable') return
    for (const waiting of this.#members.values()) this.#answerSync(waiting, KafkaErrorCode.none)
  }

  /** Extends a member's session. The error code tells the member if it must join again. */
  heartbeat({ memberId, generation }: KafkaRequest<'heartbeat'>): number {
    const member = this.#members.get(memberId)
    if (member === undefined) return KafkaErrorCode.unknownMemberId
    if (generation !== this.#generation) return KafkaErrorCode.illegalGeneration
    this.#extendSession(member)
    const isRebalancing = this.#state === 'PreparingRebalance'
    return isRebalancing ? KafkaErrorCode.rebalanceInProgress : KafkaErrorCode.none
  }

  commit({ request, origins, respond }: KafkaExchange<'offsetCommit'>): void {
    const error = this.#findCommitError(request)
    if (error === 0 && this.#state === 'Dead') this.#state = 'Empty'
    const partitions = request.partitions.map((entry, index) => {
      return { ...entry, error: error || this.offsets.commit(entry, origins[index]!) }
    })
    respond({ partitions })
  }

  leave(memberId: string): number {
    const member = this.#members.get(memberId)
    if (member === undefined) return KafkaErrorCode.unknownMemberId
    this.#remove(member)
    this.#rebalance()
    return KafkaErrorCode.none
  }

  removeMembersOf(client: ServiceInstance): void {
    for (const member of this.#members.values()) if (member.client === client) this.leave(member.id)
  }

  getSessionTimeoutMs(memberId: string): number | undefined {
    return this.#members.get(memberId)?.settings.sessionTimeoutMs
  }

  /** Whether one of these clients is a member while some partitions may have no reader. */
  isUnsettledFor(clients: ReadonlySet<ServiceInstance>): boolean {
    const members = [...this.#members.values()].filter(({ client }) => clients.has(client))
    return members.some(({ client }) => !client.alive || this.#state !== 'Stable')
  }

  describe(): KafkaResponse<'describeGroups'>[number] {
    const isStable = this.#state === 'Stable'
    return {
      error: KafkaErrorCode.none,
      groupId: this.id,
      state: this.#state,
      protocolType: this.#protocolType,
      protocol: isStable ? this.#protocol : '',
      members: [...this.#members.values()].map((member) => ({
        memberId: member.id,
        clientId: member.clientId,
        host: `/${member.client.name}`,
        metadata: isStable ? this.#getMetadata(member) : noBytes,
        assignment: isStable ? member.assignment : noBytes,
      })),
    }
  }

  /** A crashed broker keeps its groups on disk, but loses its timers and the waiting requests. */
  suspend(): void {
    this.#cancelRebalanceTimer()
    this.#isDelayed = false
    for (const member of this.#members.values()) {
      member.cancelSessionTimer()
      member.join = null
      member.sync = null
    }
  }

  resume(): void {
    for (const member of this.#members.values()) this.#extendSession(member)
    if (this.#state === 'PreparingRebalance') this.#startRebalanceTimer()
  }

  get #leader(): Member | undefined {
    const [oldest] = this.#members.values()
    return oldest
  }

  #findJoinError({ memberId, sessionTimeoutMs, protocols }: KafkaRequest<'joinGroup'>): number {
    if (sessionTimeoutMs < minSessionTimeoutMs || sessionTimeoutMs > maxSessionTimeoutMs)
      return KafkaErrorCode.invalidSessionTimeout
    if (memberId !== '' && !this.#members.has(memberId)) return KafkaErrorCode.unknownMemberId
    const isCompatible = protocols.some(({ name }) => this.#isSupportedByAll(name))
    return isCompatible ? KafkaErrorCode.none : KafkaErrorCode.inconsistentGroupProtocol
  }

  #findCommitError(request: KafkaRequest<'offsetCommit'>): number {
    // A client without a generation can store offsets while the group has no members.
    if (request.generation < 0 && this.#members.size === 0) return KafkaErrorCode.none
    if (this.#state === 'Dead') return KafkaErrorCode.illegalGeneration
    const error = this.heartbeat(request)
    // A member can still commit while the group waits for it to join again.
    if (error === KafkaErrorCode.rebalanceInProgress) return KafkaErrorCode.none
    if (error === 0 && this.#state === 'CompletingRebalance')
      return KafkaErrorCode.rebalanceInProgress
    return error
  }

  #isSupportedByAll(protocol: string): boolean {
    return [...this.#members.values()].every(({ settings }) =>
      settings.protocols.some(({ name }) => name === protocol),
    )
  }

  #getMetadata({ settings }: Member): Uint8Array {
    return settings.protocols.find(({ name }) => name === this.#protocol)!.metadata
  }

  /** kafkajs assigns partitions in the order of the IDs, so they start with the instance's name. */
  #addMember(client: ServiceInstance, clientId: string, settings: Member['settings']): Member {
    const id = `${clientId}-${client.name}-${++this.#joinedCount}`
    const state = { assignment: noBytes, join: null, sync: null, cancelSessionTimer: noTimer }
    const member = { id, client, clientId, settings, ...state }
    this.#members.set(id, member)
    return member
  }

  #remove(member: Member): void {
    this.#answerSync(member, KafkaErrorCode.unknownMemberId)
    if (member.join !== null) rejectJoin(member.join, KafkaErrorCode.unknownMemberId)
    member.cancelSessionTimer()
    this.#members.delete(member.id)
  }

  /** A closed connection does not end a session, and a member that waits for the group is alive. */
  #extendSession(member: Member): void {
    member.cancelSessionTimer()
    const { sessionTimeoutMs } = member.settings
    member.cancelSessionTimer = startBrokerTimer(this.#context.sim, sessionTimeoutMs, () => {
      if (member.join === null && member.sync === null) this.leave(member.id)
    })
  }

  #delayFirstRebalance(): void {
    this.#state = 'PreparingRebalance'
    this.#isDelayed = true
    this.#cancelRebalanceTimer()
    this.#cancelRebalanceTimer = startBrokerTimer(this.#context.sim, initialRebalanceDelayMs, () =>
      this.#startGeneration(),
    )
  }

  #rebalance(): void {
    const members = [...this.#members.values()]
    if (this.#state !== 'PreparingRebalance') {
      this.#state = 'PreparingRebalance'
      for (const member of members) this.#answerSync(member, KafkaErrorCode.rebalanceInProgress)
      this.#startRebalanceTimer()
      for (const listener of this.#context.rebalanceListeners) listener(this.id)
    }
    if (!this.#isDelayed && members.every(({ join }) => join !== null)) this.#startGeneration()
  }

  /** The members have the rebalance timeout to join, and the same time again to synchronize. */
  #startRebalanceTimer(onTimeout = (): void => this.#startGeneration()): void {
    const timeouts = [...this.#members.values()].map(({ settings }) =>
      settings.rebalanceTimeoutMs < 0 ? settings.sessionTimeoutMs : settings.rebalanceTimeoutMs,
    )
    const timeoutMs = Math.max(0, ...timeouts)
    this.#cancelRebalanceTimer()
    this.#cancelRebalanceTimer = startBrokerTimer(this.#context.sim, timeoutMs, onTimeout)
  }

  /** Removes the members that have not joined in time, and answers the others. */
  #startGeneration(): void {
    this.#cancelRebalanceTimer()
    this.#isDelayed = false
    this.#generation++
    for (const member of this.#members.values()) if (member.join === null) this.#remove(member)
    const { protocols = [] } = this.#leader?.settings ?? {}
    this.#protocol = protocols.find(({ name }) => this.#isSupportedByAll(name))?.name ?? ''
    this.#state = this.#members.size === 0 ? 'Empty' : 'CompletingRebalance'
    for (const member of this.#members.values()) {
      member.assignment = noBytes
      this.#answerJoin(member)
    }
    this.#unsynced = new Set(this.#members.values())
    if (this.#unsynced.size === 0) return
    this.#startRebalanceTimer(() => {
      for (const member of this.#unsynced) this.#remove(member)
      this.#rebalance()
    })
  }

  #answerJoin(member: Member): void {
    const { respond } = member.join!
    const members = member === this.#leader ? [...this.#members.values()] : []
    member.join = null
    this.#extendSession(member)
    respond({
      error: KafkaErrorCode.none,
      generation: this.#generation,
      protocol: this.#protocol,
      leaderId: this.#leader!.id,
      memberId: member.id,
      members: members.map((other) => ({ memberId: other.id, metadata: this.#getMetadata(other) })),
    })
  }

  #answerSync(member: Member, error: number): void {
    const { sync, client } = member
    if (sync === null) return
    const assignment = error === 0 ? member.assignment : noBytes
    member.sync = null
    this.#extendSession(member)
    const targets = this.#protocolType === 'consumer' ? readAssignment(assignment) : []
    for (const target of targets) {
      this.offsets.assign(target, client)
      if (this.#context.broker.core.queues.has(`${target.topic}/${this.id}`))
        sync.warn(
          `The SDK also has a consumer group '${this.id}' on '${target.topic}'. It cannot share its partitions with a Kafka client, so both read every record. Use another groupId.`,
        )
    }
    sync.respond({ error, assignment })
  }
}

function rejectJoin({ respond }: KafkaExchange<'joinGroup'>, error: number): void {
  respond({ error, generation: -1, protocol: '', leaderId: '', memberId: '', members: [] })
}
