/** Messages of a finished run, as checks see them: as the broker took them, and as they came. */
import type { MessageView } from '../../sdk/orrery.d.ts'
import { Kind } from '../../trace/format.ts'
import type { TraceReader } from '../../trace/reader.ts'

/** Rows of one kind. */
export function rowsOf(reader: TraceReader, kind: number): number[] {
  const rows: number[] = []
  for (let row = 1; row <= reader.count; row++) if (reader.kind(row) === kind) rows.push(row)
  return rows
}

/** Messages by name, from the rows of one kind. */
export function messagesOf(reader: TraceReader, kind: number): Map<string, MessageView[]> {
  const found = new Map<string, MessageView[]>()
  for (const row of rowsOf(reader, kind)) {
    push(found, reader.name(row), new MessageRecord(reader, row))
  }
  return found
}

/** A message as the broker's rows tell of it. */
type Recorded = Pick<MessageView, 'id' | 'payload' | 'partition' | 'offset'>

/** A class, as events are one. */
class MessageRecord implements MessageView {
  readonly #reader: TraceReader
  readonly event: number
  readonly atMs: number
  readonly from: string
  readonly to: string
  readonly name: string
  readonly id: string
  readonly payload: unknown
  readonly attempt: number
  readonly request: number
  readonly partition: number | undefined
  readonly offset: number | undefined

  constructor(reader: TraceReader, row: number) {
    const { id, payload, partition, offset } = reader.payload(row) as Recorded
    this.#reader = reader
    this.event = row
    this.atMs = reader.time(row) / 1000
    this.from = reader.lane(reader.peer(row)).name
    this.to = reader.lane(reader.instance(row)).name
    this.name = reader.name(row)
    this.id = id
    this.payload = payload
    this.attempt = reader.kind(row) === Kind.accept ? 0 : reader.value(row)
    this.request = reader.request(row)
    this.partition = partition
    this.offset = offset
  }
  /** Told once, where the broker took it. */
  get key(): string | undefined {
    const reader = this.#reader
    let row = this.event
    while (row > 0 && reader.kind(row) !== Kind.accept) row = reader.parent(row)
    return row === 0 ? undefined : (reader.payload(row) as Pick<MessageView, 'key'>).key
  }
}

function push<K, V>(map: Map<K, V[]>, key: K, value: V): void {
  const list = map.get(key)
  if (list === undefined) map.set(key, [value])
  else list.push(value)
}
