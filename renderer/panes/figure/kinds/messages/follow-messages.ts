/** Turns the broker's events into the times that each message spends in queues and at consumers. */
import type { MessageStay, MessagesData } from '../../../../../app/model/sdk/orrery.d.ts'
import { getServiceOfInstance } from '../../../../../app/model/trace/fault-target-names.ts'
import { EventKind } from '../../../../../app/model/trace/format.ts'
import { movesToDeadQueue } from '../../../../../app/model/trace/message-endpoints.ts'
import type { TraceReader } from '../../../../../app/model/trace/reader.ts'

export interface Stay extends MessageStay {
  /** Determines the position in a queue. A requeued message returns to its original position. */
  readonly rank: number
  /** The delivery count, while a consumer has the message. */
  readonly attempt?: number
}

export function followMessages(data: MessagesData, reader: TraceReader): Stay[] {
  const ids = new Map(data.messages?.map(({ event, id }) => [event, id]))
  const queues = data.places.filter(({ shape }) => shape === 'queue')
  const stays: Stay[] = data.stays?.map((stay) => ({ ...stay, rank: stay.event })) ?? []
  /** The latest stay of each message, by its `accept` row and its queue. */
  const latest = new Map<string, Stay>()
  const deliveries = new Map<number, Stay>()
  /** The place from which an exchange routes each message, by its `accept` row. */
  const sources = new Map<number, string>()

  const move = (accept: number, queue: string, to: Omit<Stay, 'id' | 'rank'>): Stay => {
    const previous = latest.get(`${accept} ${queue}`)
    if (previous !== undefined) previous.endEvent ??= to.event
    const stay = { ...to, id: ids.get(accept)!, rank: accept }
    latest.set(`${accept} ${queue}`, stay)
    stays.push(stay)
    return stay
  }
  const findPlace = (lane: number): string => {
    const { name } = reader.lane(lane)
    const service = getServiceOfInstance(name)
    return data.places.some((place) => place.name === service) ? service : name
  }
  const findQueue = (name: string, consumer: string): string =>
    [consumer, getServiceOfInstance(consumer)]
      .map((group) => `${name}/${group}`)
      .find((queue) => queues.some((place) => place.name === queue)) ?? name

  for (let event = 1; event <= reader.count; event++) {
    const kind = reader.kind(event)
    if (kind === EventKind.ack) {
      const stay = deliveries.get(reader.value(event))
      if (stay !== undefined) stay.endEvent ??= event
    }
    const accept = kind === EventKind.accept ? event : reader.parent(event)
    if (!ids.has(accept)) continue
    const name = reader.name(event)
    const peer = findPlace(reader.peer(event))
    if (kind === EventKind.accept) {
      const hub = data.places.find(({ shape, title }) => shape === 'hub' && title === name)?.name
      if (hub !== undefined) move(accept, hub, { event, endEvent: event, place: hub, from: peer })
      sources.set(accept, hub ?? peer)
      for (const { name: place, event: created = 0 } of queues) {
        if (created < event && `${place}/`.startsWith(`${name}/`))
          move(accept, place, { event, place, from: hub ?? peer })
      }
    } else if (kind === EventKind.route) {
      if (queues.some((place) => place.name === name))
        move(accept, name, { event, place: name, from: sources.get(accept) })
    } else if (kind === EventKind.deadLetter && !movesToDeadQueue(reader, event)) {
      const stay = latest.get(`${accept} ${name}`)
      if (stay !== undefined) stay.endEvent ??= event
      sources.set(accept, stay?.place ?? name)
    } else if (kind === EventKind.deliver) {
      const place = findPlace(reader.instance(event))
      const from = findQueue(name, place)
      deliveries.set(
        event,
        move(accept, from, { event, place, from, attempt: reader.value(event) }),
      )
    } else if (kind === EventKind.requeue || kind === EventKind.deadLetter) {
      const queue = findQueue(name, peer)
      const place = kind === EventKind.requeue ? queue : `${queue}.dead`
      const stay = move(accept, queue, { event, place, from: peer })
      latest.set(`${accept} ${place}`, stay)
    }
  }
  return stays.sort((a, b) => a.event - b.event)
}

const cache = new WeakMap<MessagesData, { count: number; stays: Stay[] }>()

/** Reads the trace once for all frames of a run. */
export function listStays(data: MessagesData, reader: TraceReader): Stay[] {
  if (cache.get(data)?.count !== reader.count)
    cache.set(data, { count: reader.count, stays: followMessages(data, reader) })
  return cache.get(data)!.stays
}

/** Returns the number of items at a place after each arrival and each departure. */
export function listLengths(
  stays: readonly Stay[],
  place: string,
  row: number,
): { event: number; length: number }[] {
  let length = 0
  return stays
    .filter((stay) => stay.place === place)
    .flatMap(({ event, endEvent = Number.POSITIVE_INFINITY }) => [
      { event, change: 1 },
      { event: endEvent, change: -1 },
    ])
    .filter(({ event }) => event <= row)
    .sort((a, b) => a.event - b.event)
    .map(({ event, change }) => {
      length += change
      return { event, length }
    })
}
