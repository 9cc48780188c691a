/** Derives the flow of requests from a trace, for a run that has no declared figure. */
import { EventKind } from '../../../../../app/model/trace/format.ts'
import type { TraceReader } from '../../../../../app/model/trace/reader.ts'

/** The figure covers only the beginning of a larger run. */
const maxRows = 400_000

export interface FlowNode {
  readonly id: string
  readonly kind: 'load' | 'service' | 'broker' | 'database'
  readonly instances: string[]
  /** The events at which the node was sent something or, for a load, sent something. */
  readonly messages: number[]
  /** The events at which a call to the node failed. */
  readonly failures: number[]
}

export interface FlowEdge {
  readonly from: string
  readonly to: string
  /** The events at which a message was sent. */
  readonly messages: number[]
}

export interface FlowRequest {
  readonly event: number
  endEvent?: number
  isFailure?: boolean
}

export interface FlowData {
  readonly nodes: readonly FlowNode[]
  readonly edges: readonly FlowEdge[]
  /** The calls that the loads made. */
  readonly requests: readonly FlowRequest[]
  readonly lastEvent: number
}

export function collectFlow(reader: TraceReader): FlowData {
  const nodes = new Map<string, FlowNode>()
  const edges = new Map<string, FlowEdge>()
  const requests = new Map<number, FlowRequest>()
  const getNode = (id: string, kind: FlowNode['kind']): FlowNode => {
    if (!nodes.has(id)) nodes.set(id, { id, kind, instances: [], messages: [], failures: [] })
    return nodes.get(id)!
  }
  const getLaneNode = (index: number): FlowNode => {
    const { name, service, kind } = reader.lane(index)
    const node = getNode(service, kind)
    if (!node.instances.includes(name)) node.instances.push(name)
    return node
  }
  const addMessage = (from: FlowNode, to: FlowNode, row: number): void => {
    to.messages.push(row)
    if (from.kind === 'load') from.messages.push(row)
    if (from === to) return
    const key = `${from.id}\0${to.id}`
    if (!edges.has(key)) edges.set(key, { from: from.id, to: to.id, messages: [] })
    edges.get(key)!.messages.push(row)
  }

  const lastEvent = Math.min(reader.count, maxRows)
  for (let row = 1; row <= lastEvent; row++) {
    const kind = reader.kind(row)
    const [lane, peer] = [reader.instance(row), reader.peer(row)]
    if (kind === EventKind.send || kind === EventKind.arrive) {
      if (lane !== 0 && reader.lane(lane).kind === 'load') requests.set(row, { event: row })
      if (lane !== 0 && peer !== 0) addMessage(getLaneNode(lane), getLaneNode(peer), row)
    } else if (kind === EventKind.publish) {
      addMessage(getLaneNode(lane), getNode('broker', 'broker'), row)
    } else if (kind === EventKind.deliver) {
      addMessage(getNode('broker', 'broker'), getLaneNode(lane), row)
    } else if (kind === EventKind.query) {
      const { database = '', service } = reader.lane(lane)
      const name = database.includes('#') ? service : database
      const target = reader.lane(reader.peer(row)).name || `database/${name}`
      addMessage(getLaneNode(lane), getNode(target, 'database'), row)
    } else if (kind >= EventKind.reply && kind <= EventKind.reject) {
      const call = reader.value(row)
      if (call < 1 || call > row) continue
      const isDirect = reader.kind(call) === EventKind.arrive
      // A load that calls a service directly learns the outcome when the handler ends.
      if (!isDirect && kind < EventKind.resume) continue
      const isFailure = kind === EventKind.fail || kind === EventKind.reject
      const request = requests.get(call)
      if (request?.endEvent !== undefined) continue
      if (request !== undefined) Object.assign(request, { endEvent: row, isFailure })
      const callee = reader.peer(call)
      if (isFailure && callee !== 0) getLaneNode(callee).failures.push(row)
    }
  }
  const lists = { nodes: [...nodes.values()], edges: [...edges.values()] }
  return { ...lists, requests: [...requests.values()], lastEvent }
}
