/** Lists what the learner changed between two versions of a board. */
import type { SystemPart } from '../../../../app/design/challenge/edit-system.ts'
import {
  findHandler,
  findStore,
  getOwn,
  ownsTables,
} from '../../../../app/design/whiteboard/board-lookup.ts'
import { listDecisions } from '../../../../app/design/whiteboard/part-catalog.ts'
import { t } from '../../../base/i18n/translate.ts'
import { listIndexes } from './board-edits.ts'
import { describePlace, describeRoute, describeShards, describeSize } from './describe-parts.ts'
import type { BoardDesign } from './design.ts'
import { listMachines } from './design-graph.ts'
import { labelMachine, labelMachineId, labelService } from './label-machine.ts'
import { labelStep } from './label-step.ts'
import { isSameMachine, type MachinePair, pairMachines } from './pair-machines.ts'

export interface Change {
  readonly title: string
  readonly text: string
  /** The earlier state, unless the subject was added or removed. */
  readonly before?: string
}

/** One property of a board. If it names machines, its `value` identifies them in both boards. */
interface Fact {
  readonly text: string
  readonly value?: unknown
}

/** Returns the same number for a machine in both boards. */
type Identify = (id: unknown) => unknown

export function listChanges(before: BoardDesign, after: BoardDesign): Change[] {
  const pairs = pairMachines(before, after, 'versions')
  const identify =
    (side: 0 | 1): Identify =>
    (id) =>
      pairs.findIndex((pair) => pair[side] !== undefined && pair[side].name === id)
  function compare(
    title: string,
    read: (design: BoardDesign, identify: Identify, side: 0 | 1) => Fact,
  ): Change[] {
    const [old, now] = [read(before, identify(0), 0), read(after, identify(1), 1)]
    const isSame = JSON.stringify(old.value ?? old.text) === JSON.stringify(now.value ?? now.text)
    return isSame ? [] : [{ title, text: now.text, before: old.text }]
  }
  function compareMachine(pair: MachinePair): Change[] {
    const [old, now] = pair
    if (!now) return [{ title: labelMachine(before, old!), text: t('boardChange.removed') }]
    const title = labelMachine(after, now)
    if (!old) {
      const facts = [describeMachine(after, now), readConnection(after, now, identify(1)).text]
      const details = (now.kind === 'service' ? facts : facts.slice(0, 1))
        .filter(Boolean)
        .join(' · ')
      return [{ title, text: t('boardChange.added', { details: details || 'none' }) }]
    }
    const name = labelMachine(before, old)
    const relation = isSameMachine(before, old, after, now) ? 'renamed' : 'replaces'
    return [
      ...(name === title ? [] : [{ title, text: t(`boardChange.${relation}`, { name }) }]),
      ...compare(title, (design, _, side) => ({ text: describeMachine(design, pair[side]!) })),
      ...compare(title, (design, id, side) => readConnection(design, pair[side]!, id)),
    ]
  }
  const { kit } = after
  const routes = new Set([after, before].flatMap(({ board }) => Object.keys(board.routes)))
  return [
    ...pairs.flatMap(compareMachine),
    ...compare(t('overview.balancer'), (design, id) =>
      readService('entry', design, id, design.system.entry || undefined),
    ),
    ...kit.operations.flatMap(({ name }) =>
      compare(name, (design, id) =>
        readService('handledBy', design, id, findHandler(design.board, name)),
      ),
    ),
    ...kit.tables.flatMap(({ name }) => [
      ...compare(name, (design, id) => readStore(design, id, name)),
      ...compare(name, (design) => readIndexes(design, name)),
    ]),
    ...kit.choices.flatMap(({ name, summary }) =>
      compare(summary, (design) => ({
        text:
          describePlace(design, { type: 'choice', choice: name })?.title ?? t('boardChange.none'),
      })),
    ),
    ...kit.steps.flatMap(({ name }) =>
      compare(labelStep(after, name), (design, id) =>
        readService('assignedTo', design, id, getOwn(design.board.steps, name)),
      ),
    ),
    ...[...routes].flatMap((route) =>
      compare(labelStep(after, route), (design, id) => readRoute(design, id, route)),
    ),
  ]
}

const describeZones = (zones: readonly string[]): string =>
  zones.length === 0 ? '' : t('overview.zones', { count: zones.length, zones: zones.join(', ') })

function describeMachine(design: BoardDesign, machine: SystemPart): string {
  const { system } = design
  const { kind, name } = machine
  const service = kind === 'service' ? getOwn(system.services, name) : undefined
  const database = kind === 'database' ? getOwn(system.databases, name) : undefined
  const cache = kind === 'cache' ? getOwn(system.caches, name) : undefined
  const { zone, standby } = database ?? cache ?? {}
  const replicas = database?.readReplicas ?? []
  const used = kind === 'service' || kind === 'broker' ? listMachines(design, machine) : []
  return [
    !database && describeSize(design, machine),
    describeZones(zone ? [zone] : [...new Set(used.flatMap(({ zones }) => zones))].sort()),
    service?.shards && describeShards(design, name),
    service?.disk && t('board.disk'),
    cache?.shards && t('board.shardCount', { count: cache.shards }),
    standby && t('board.standby', { zone: standby }),
    replicas.length > 0 &&
      `${t('board.replicaCount', { count: replicas.length })} (${describeZones(replicas)})`,
  ]
    .filter(Boolean)
    .join(' · ')
}

function readConnection(design: BoardDesign, { kind, name }: SystemPart, identify: Identify): Fact {
  if (kind !== 'service') return { text: '' }
  const { database } = design.system.services[name]!
  if (database === undefined) return { text: t('boardChange.noDatabase') }
  const key = ownsTables(design.board, name) ? 'boardChange.owns' : 'boardChange.connects'
  return {
    text: t(key, { name: labelMachineId(design, database) }),
    value: [key, identify(database)],
  }
}

function readService(
  key: 'entry' | 'handledBy' | 'assignedTo',
  design: BoardDesign,
  identify: Identify,
  service: string | undefined,
): Fact {
  if (service === undefined) return { text: t('boardChange.unassigned') }
  const text = t(`boardChange.${key}`, { name: labelService(design, service) })
  return { text, value: identify(service) }
}

function readStore(design: BoardDesign, identify: Identify, table: string): Fact {
  const store = findStore(design.system, design.board.tables[table]?.at)
  if (store === null) return { text: t('board.reference', { kind: 'unplaced' }) }
  const text = t('boardChange.storedIn', { name: labelMachine(design, store) })
  return { text, value: identify(store.name) }
}

function readIndexes(design: BoardDesign, table: string): Fact {
  const indexes = listIndexes(design.board, table).map(({ kind, columns }) =>
    t('board.describeIndex', { kind, columns: columns.join(', ') }),
  )
  return { text: indexes.sort().join(' · ') || t('boardChange.noIndexes') }
}

function readRoute(design: BoardDesign, identify: Identify, route: string): Fact {
  const { kit, board } = design
  const value = (board.routes[route] ?? []).map((hop) => [
    hop.part,
    ...listDecisions(kit, board, route, hop).map(({ name }) =>
      name === 'store' || name === 'service' || name === 'log' ? identify(hop[name]) : hop[name],
    ),
  ])
  return { text: describeRoute(design, route) || t('board.direct'), value }
}
