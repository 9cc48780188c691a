/** Words the parts, decisions, and problems of a board. */
import { findStore, getOwn } from '../../../../app/design/whiteboard/board-lookup.ts'
import type { BoardProblem } from '../../../../app/design/whiteboard/board-problems.ts'
import type {
  BoardPlace,
  DecisionName,
  Hop,
} from '../../../../app/design/whiteboard/board-types.ts'
import {
  inMemory,
  listDecisions,
  noPartitionKey,
} from '../../../../app/design/whiteboard/part-catalog.ts'
import { t } from '../../../base/i18n/translate.ts'
import { listIndexes } from './board-edits.ts'
import type { BoardDesign, Design } from './design.ts'
import { type Box, listMachines } from './design-graph.ts'
import { formatBoxName, labelMachine, labelMachineId, labelService } from './label-machine.ts'
import { labelChoice, labelStep, quoteStep } from './label-step.ts'

export interface Description {
  readonly title: string
  readonly text: string
}

const formatDuration = (ms: number): string => (ms < 1000 ? `${ms} ms` : `${ms / 1000} s`)
export const formatRate = (rate: number): string =>
  t('challenge.perSecond', { rate: rate < 1 ? Math.round(rate * 10) / 10 : Math.round(rate) })

/** Keeps each duration on one line. */
export const joinUnits = (text: string): string => text.replace(/(\d) (m?s)\b/g, '$1\u00a0$2')

const machineValues = ['service', 'owner', 'machine', 'log']

export function describeProblem({ code, values, place }: BoardProblem, design: Design): string {
  const name = place.type === 'hop' ? place.decision : undefined
  const machines = Object.entries(values).filter(([key]) => machineValues.includes(key))
  return t(`boardProblem.${code}`, {
    ...values,
    ...Object.fromEntries(machines.map(([key, id]) => [key, labelMachineId(design, id)])),
    ...(values.choice && { choice: labelChoice(String(values.choice)) }),
    ...(values.step && { step: quoteStep(design, String(values.step)) }),
    ...(name && { decision: t(`boardSentence.${name}`).replace(/,$/, '') }),
  })
}

export function formatDecision(
  name: DecisionName,
  value: string | number,
  design?: Design,
): string {
  if (typeof value === 'number') return name.endsWith('Ms') ? formatDuration(value) : `${value}`
  if (value === inMemory) return t('boardOption.inMemory')
  if (value === noPartitionKey) return t('boardOption.noKey')
  const key = `boardOption.${name}` as 'boardOption.store'
  const isMachine = name === 'store' || name === 'service' || name === 'log'
  const text = isMachine
    ? labelMachineId(design, value)
    : name === 'read'
      ? labelStep(design, value)
      : value
  return t.has(key) ? t(key, { value: text }) : text
}

export const formatHopTitle = ({ part, store }: Hop): string =>
  store === inMemory ? t('board.inMemory') : t(`boardPart.${part}`)

/** Returns the value that says most about a part, if it has one. */
export function summarizeHop(hop: Hop): string {
  const ms = hop.ttlMs ?? hop.waitMs ?? hop.intervalMs
  if (hop.part === 'pubsub') return t('board.betweenInstances')
  if (hop.class) return t('board.exceptClass', { name: hop.class })
  return ms === undefined ? '' : formatDuration(ms)
}

export const explainHop = ({ part, store }: Hop): string =>
  t(`boardHelp.${store === inMemory ? 'memory' : part}`)

export const describeTradeOff = ({ part, store }: Hop): string =>
  t(`boardTradeOff.${store === inMemory ? 'memory' : part}`)

export const describeSetting = (
  design: Design,
  name: DecisionName,
  { [name]: value }: Hop,
): string =>
  `${t(`boardDecision.${name}`)}: ${value === undefined ? '?' : formatDecision(name, value, design)}`

const listSettings = (design: BoardDesign, route: string, hop: Hop): string[] =>
  listDecisions(design.kit, design.board, route, hop).map(({ name }) =>
    describeSetting(design, name, hop),
  )

/** Returns the parts of a route with all of their settings. */
export const describeRoute = (design: BoardDesign, route: string): string =>
  (design.board.routes[route] ?? [])
    .map((hop) => {
      const settings = listSettings(design, route, hop).join(' · ')
      return settings ? `${formatHopTitle(hop)} (${settings})` : formatHopTitle(hop)
    })
    .join(' → ')

export function describeShards(design: Design, service: string): string {
  const count = getOwn(design.system.services, service)?.shards ?? 1
  const key = design.mode === 'board' && count > 1 && getOwn(design.board.shardKeys, service)
  return key ? t('board.shardsBy', { count, key }) : t('board.shardCount', { count })
}

/** Returns the size of a machine in a few words. */
export function describeSize({ system }: Design, { kind, name }: Box): string {
  if (kind === 'service') {
    const { replicas = 1, size = 'small', shards } = getOwn(system.services, name) ?? {}
    const text = `${replicas} × ${size}`
    return shards ? t('board.perShard', { size: text }) : text
  }
  if (kind === 'database') {
    const { standby, readReplicas = [] } = getOwn(system.databases, name) ?? {}
    return t('board.copies', { standbys: standby ? 1 : 0, replicas: readReplicas.length })
  }
  if (kind === 'cache') return getOwn(system.caches, name)?.size ?? 'small'
  if (kind === 'log')
    return t('challenge.partitionCount', { count: getOwn(system.logs, name)?.partitions ?? 0 })
  return kind === 'broker' ? t('challenge.nodes', { count: system.broker?.zones?.length ?? 1 }) : ''
}

function describeBareStep({ routes }: BoardDesign, id: string): string {
  const { step, store, isInTransaction } = routes.find((route) => route.id === id) ?? {}
  if (step?.kind === 'job') return t('board.noTimer')
  if (isInTransaction) return t('board.sharesTransaction')
  return t(
    store?.kind === 'database' && step?.kind !== 'read' ? 'board.autocommits' : 'board.noParts',
  )
}

/** States what the learner decided at a place. It never suggests another decision. */
export function describePlace(design: BoardDesign, place: BoardPlace): Description | null {
  const { kit, board } = design
  switch (place.type) {
    case 'hop': {
      const hop = board.routes[place.route]?.[place.index]
      if (hop === undefined) return null
      return {
        title: formatHopTitle(hop),
        text: listSettings(design, place.route, hop).join('\n') || explainHop(hop),
      }
    }
    case 'table': {
      const title = `${t('boardPart.table')} ${place.table}`
      const store = findStore(design.system, board.tables[place.table]?.at)
      if (store?.kind === 'cache')
        return { title, text: t('board.storedInCache', { name: labelMachine(design, store) }) }
      const indexes = listIndexes(board, place.table).map(({ kind, columns }) =>
        t('board.describeIndex', { kind, columns: columns.join(', ') }),
      )
      return { title, text: indexes.join('\n') || t('board.noIndexes') }
    }
    case 'choice': {
      const options = kit.choices.find(({ name }) => name === place.choice)?.options
      const option = options?.find(({ name }) => name === board.choices[place.choice])
      return option ? { title: option.label, text: option.summary } : null
    }
    case 'shardKey':
      return {
        title: labelService(design, place.service),
        text: describeShards(design, place.service),
      }
    case 'machine': {
      const { machine } = place
      const size = describeSize(design, machine)
      const count = new Set(listMachines(design, machine).flatMap(({ zones }) => zones)).size
      const cache =
        machine.kind === 'cache' ? getOwn(design.system.caches, machine.name) : undefined
      const details = [
        machine.kind === 'service' ? t('board.inZones', { size, count }) : size,
        cache?.shards && t('board.shardCount', { count: cache.shards }),
        cache?.standby && t('board.withStandby'),
      ]
      return { title: formatBoxName(design, machine), text: details.filter(Boolean).join('\n') }
    }
    case 'step':
    case 'call': {
      const title = place.type === 'step' ? place.step : place.route
      return {
        title: labelStep(design, title),
        text:
          board.routes[title]?.map(formatHopTitle).join(' → ') || describeBareStep(design, title),
      }
    }
    default:
      return null
  }
}
