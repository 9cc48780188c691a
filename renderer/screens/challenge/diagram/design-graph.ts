/** Derives the boxes and connections of a design's diagram. */
import type {
  ChallengeSpec,
  Machine,
  SystemDeclaration,
} from '../../../../app/challenge/challenge-types.ts'
import { type CallRate, usersService } from '../../../../app/challenge/count-calls.ts'
import type { SystemPart } from '../../../../app/challenge/edit-system.ts'
import { cdnName, objectStoreName } from '../../../../app/challenge/parse-system.ts'
import {
  databaseTargetPrefix,
  getServiceOfInstance,
} from '../../../../app/trace/fault-target-names.ts'
import { t } from '../../../base/i18n/translate.ts'

export type NodeKind = SystemPart['kind'] | 'users' | 'balancer' | 'disks' | 'cdn' | 'external'

/** One line of a box: an instance, a copy of a database, or the partitions of a log. */
export interface NodeRow {
  /** The name of the machine in a run. A standby has none, because it serves no requests. */
  readonly machine: string | null
  /** The first label that fits is drawn. */
  readonly labels: readonly string[]
  readonly zones: readonly string[]
  readonly partitions?: number
}

export interface DesignNode {
  readonly id: string
  readonly kind: NodeKind
  readonly title: string
  readonly detail: string
  /** Nodes of one group, such as the shards of a service, stay side by side. */
  readonly group: string
  /** What selecting the node edits. */
  readonly part?: SystemPart
  readonly price: number
  readonly rows: readonly NodeRow[]
}

export interface DesignLink {
  readonly from: string
  readonly to: string
  /** Null if the connection is declared but the run did not use it, or if there is no run. */
  readonly perSecond: number | null
}

export interface DesignGraph {
  readonly entry: string
  readonly nodes: readonly DesignNode[]
  readonly links: readonly DesignLink[]
}

export interface Design {
  readonly declared: SystemDeclaration
  readonly machines: readonly Machine[]
}

/** These IDs contain a colon, so no part of a design has the same name. */
const balancerId = ':balancer'
const getDisksId = (service: string): string => `:disks/${service}`

export function buildDesignGraph(
  design: Design,
  spec: Pick<ChallengeSpec, 'externalServices'>,
  calls: readonly CallRate[],
): DesignGraph {
  const nodes = listNodes(design, spec.externalServices ?? [])
  const ids = new Map(
    nodes.flatMap(({ id, rows }) =>
      [id, ...rows.flatMap(({ machine }) => machine ?? [])].map((name) => [name, id] as const),
    ),
  )
  const findNode = (name: string) =>
    ids.get(name) ?? (name.startsWith('broker/') ? ids.get('broker') : undefined)
  const { entry } = design.declared
  const links = new Map<string, DesignLink>()
  const connect = (source: string, target: string, rate: number | null): void => {
    const [from, to] = [findNode(source), findNode(target)]
    if (from === undefined || to === undefined) return
    if (from === usersService && to === entry) {
      connect(from, balancerId, rate)
      connect(balancerId, to, rate)
      return
    }
    const key = `${from} ${to}`
    const perSecond = rate === null ? null : rate + (links.get(key)?.perSecond ?? 0)
    links.set(key, { from, to, perSecond })
  }
  for (const [from, to] of listDeclaredLinks(design)) connect(from, to, null)
  // The judge also calls external services, to configure and audit them.
  const isInternal = ({ from, to }: CallRate) =>
    from === usersService && spec.externalServices?.includes(to)
  for (const call of calls) if (!isInternal(call)) connect(call.from, call.to, call.perSecond)
  return { entry, nodes, links: [...links.values()] }
}

function listDeclaredLinks({ declared, machines }: Design): (readonly [string, string])[] {
  const storage = machines.flatMap(({ kind, name, declaredAs, hasDisk }) => {
    if (kind !== 'instance') return []
    const service = getServiceOfInstance(name)
    if (hasDisk) return [[service, getDisksId(service)] as const]
    const { database } = declared.services[declaredAs]!
    const shard = service.slice(declaredAs.length)
    return database ? [[service, databaseTargetPrefix + database + shard] as const] : []
  })
  const delivery = [[usersService, cdnName] as const, [cdnName, objectStoreName] as const]
  return [
    [usersService, declared.entry],
    ...storage,
    ...(declared.objectStore?.cdn ? delivery : []),
  ]
}

function listNodes(design: Design, externalServices: readonly string[]): DesignNode[] {
  const createNode = (id: string, kind: NodeKind, title: string): DesignNode => {
    return { id, kind, title, detail: '', group: id, price: 0, rows: [] }
  }
  const nodes = new Map<string, DesignNode>()
  for (const node of design.machines.flatMap((machine) => describeMachine(machine, design))) {
    const { price, rows } = nodes.get(node.id) ?? { price: 0, rows: [] }
    nodes.set(node.id, { ...node, price: price + node.price, rows: [...rows, ...node.rows] })
  }
  const unused = Object.keys(design.declared.databases ?? {}).filter(
    (name) => !design.machines.some((item) => item.kind === 'database' && item.declaredAs === name),
  )
  return [
    createNode(usersService, 'users', t('challenge.users')),
    createNode(balancerId, 'balancer', t('challenge.loadBalancer')),
    ...nodes.values(),
    ...unused.map((name) => ({
      ...createNode(databaseTargetPrefix + name, 'database', name),
      detail: t('challenge.unused'),
      part: { kind: 'database', name } as const,
    })),
    ...externalServices.map((name) => ({
      ...createNode(name, 'external', name),
      detail: t('challenge.external'),
      rows: [{ machine: name, labels: [t('challenge.provider')], zones: [] }],
    })),
  ]
}

/** Returns the nodes to which a machine belongs, with only that machine's rows and price. */
function describeMachine(machine: Machine, { declared }: Design): DesignNode[] {
  const { name, declaredAs, zones, price } = machine
  const createNode = (kind: SystemPart['kind'], id: string, rows: NodeRow[]): DesignNode => ({
    ...{ id, kind, price, rows, title: id.replace(/^\w+\//, '') },
    detail: t('challenge.kind', { kind }),
    group: kind === 'log' || kind === 'broker' ? 'broker' : `${kind}:${declaredAs}`,
    part: { kind, name: kind === 'objectStore' ? objectStoreName : declaredAs },
  })
  const createRow = (...labels: string[]): NodeRow => ({ machine: name, labels, zones })
  const number = Number(/\d+$/.exec(name)?.[0] ?? 1)
  switch (machine.kind) {
    case 'instance': {
      const service = getServiceOfInstance(name)
      const { replicas = 1, size = 'small' } = declared.services[declaredAs]!
      const index = replicas === 1 ? 1 : number
      const row = createRow(t('challenge.instanceRow', { index }), `#${index}`)
      const node = { ...createNode('service', service, [row]), detail: `${replicas} × ${size}` }
      if (!machine.hasDisk) return [node]
      const disk = createRow(t('challenge.diskRow', { index }), `#${index}`)
      const disks: DesignNode = {
        ...{ ...node, id: getDisksId(service), kind: 'disks', price: 0 },
        detail: t('challenge.kind', { kind: 'disks' }),
        group: getDisksId(declaredAs),
        rows: [{ ...disk, machine: databaseTargetPrefix + name }],
      }
      return [node, disks]
    }
    case 'database': {
      const rows = zones.map((zone, index) => ({
        machine: index === 0 ? name : null,
        labels: [index === 0 ? t('challenge.primaryRow') : t('challenge.standbyRow')],
        zones: [zone],
      }))
      return [createNode('database', name, rows)]
    }
    case 'read-replica': {
      const row = createRow(t('challenge.replicaRow', { index: number }), `R${number}`)
      return [createNode('database', machine.primary!, [row])]
    }
    case 'cache':
      return [createNode('cache', name, [createRow(declared.caches![name]!.size ?? 'small')])]
    case 'broker': {
      const row = createRow(t('challenge.nodes', { count: zones.length }), '')
      return [{ ...createNode('broker', name, [row]), detail: t('challenge.brokerDetail') }]
    }
    case 'log': {
      const { partitions } = declared.logs![declaredAs]!
      const row = createRow(t('challenge.partitionCount', { count: partitions }))
      return [createNode('log', name, [{ ...row, zones: [], partitions }])]
    }
    case 'object-store':
      return [createNode('objectStore', name, [createRow(t('challenge.regional'))])]
    case 'cdn': {
      const node = createNode('objectStore', name, [createRow(t('challenge.edge'))])
      return [{ ...node, kind: 'cdn', group: name, detail: t('challenge.cdnDetail') }]
    }
  }
}
