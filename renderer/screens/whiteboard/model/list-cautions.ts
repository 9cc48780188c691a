/** Finds the weaknesses of a design that short trials with small tables do not reveal. */
import { listStageTrials } from '../../../../app/design/challenge/challenge-library.ts'
import type { FaultRole } from '../../../../app/design/challenge/challenge-types.ts'
import { challengePlatform } from '../../../../app/design/challenge/platform.ts'
import { getOwn, selectDeclaration } from '../../../../app/design/whiteboard/board-lookup.ts'
import { listHopStops } from '../../../../app/design/whiteboard/check-route.ts'
import type { KitTable } from '../../../../app/design/whiteboard/kit-types.ts'
import type { RiskKind, RiskSubject } from '../../../../app/progress/interview/risk-questions.ts'
import { t } from '../../../base/i18n/translate.ts'
import { listIndexes } from './board-edits.ts'
import type { BoardDesign, Design } from './design.ts'
import { labelMachineId, labelService } from './label-machine.ts'
import { labelStep } from './label-step.ts'

export interface Risk {
  readonly kind: RiskKind
  readonly subject: RiskSubject
  readonly text: string
}

export const listCautions = (design: Design, stage: number): string[] =>
  listRisks(design, stage).map(({ text }) => text)

export function listRisks(design: Design, stage: number): Risk[] {
  const indexes = design.mode === 'board' ? listIndexCautions(design) : []
  return [...indexes, ...listOutageCautions(design, stage)]
}

function listIndexCautions(design: BoardDesign): Risk[] {
  return design.kit.tables.flatMap((table) => {
    const steps = design.routes
      .filter(({ store, step }) => store?.kind === 'database' && step.stage <= design.stage)
      .flatMap(({ step }) => (step.tables.includes(table.name) ? step.name : []))
    if (steps.length === 0) return []
    return [...listDuplicates(design, table), ...listScans(design, table, steps)]
  })
}

function listDuplicates({ board, stage }: BoardDesign, table: KitTable): Risk[] {
  const { at, unique = [] } = board.tables[table.name]!
  const key = getOwn(board.shardKeys, at) ?? ''
  const isDivided = table.shardKeys.includes(key) && Object.hasOwn(table.columns, key)
  return (table.duplicates ?? []).flatMap(
    ({ columns, harm, stage: firstStage = 1 }): Risk | Risk[] => {
      if (stage < firstStage) return []
      const values = { table: table.name, harm }
      const subject = { name: table.name, details: columns }
      if (!unique.some((index) => index.every((column) => columns.includes(column))))
        return { kind: 'duplicate', subject, text: t('board.cautionDuplicate', values) }
      return isDivided && !columns.includes(key)
        ? { kind: 'shards', subject, text: t('board.cautionShards', values) }
        : []
    },
  )
}

/** A query by equality needs an index that starts with one of the columns that it compares. */
function listScans(design: BoardDesign, table: KitTable, steps: string[]): Risk[] {
  const { kit, board } = design
  const { name, primaryKey = [] } = table
  const leading = [primaryKey[0], ...listIndexes(board, name).map(({ columns }) => columns[0])]
  const lookup = /from (\w+)\s+where (\w+) = \S+(?: and (\w+) = )?/g
  const stepByColumn = new Map<string, string>()
  for (const step of steps) {
    for (const [, from, ...columns] of selectDeclaration(kit, board, step)!.code.matchAll(lookup)) {
      const isIndexed = columns.some((column) => column && leading.includes(column))
      if (from === name && !isIndexed) stepByColumn.set(columns[0]!, labelStep(design, step))
    }
  }
  return [...stepByColumn].map(([column, step]) => ({
    kind: 'scan',
    subject: { name, details: [step] },
    text: t('board.cautionScan', { table: name, column, step }),
  }))
}

const machineFaults: readonly FaultRole[] = ['each-machine', 'each-zone', 'database-loss']

/** These apply from the first stage in which every machine crashes, or in which one is lost. */
function listOutageCautions(design: Design, stage: number): Risk[] {
  const { spec, system, machines } = design
  const faults = listStageTrials(spec, stage).flatMap((id) => spec.trials[id]!.faults ?? [])
  if (!faults.some((fault) => machineFaults.includes(fault))) return []
  const single = Object.entries(system.databases ?? {}).flatMap(([name, { standby }]) =>
    standby ? [] : labelMachineId(design, name),
  )
  const values = { names: single.map((name) => `\`${name}\``).join(', '), count: single.length }
  const [zone, otherZone] = new Set(machines.flatMap(({ zones }) => zones))
  const cautions: Risk[] = []
  if (single.length > 0)
    cautions.push({
      kind: 'standby',
      subject: { name: single[0]! },
      text: t('board.cautionStandby', { ...values, ms: challengePlatform.recoveryMs }),
    })
  for (const [id, { standby }] of Object.entries(system.caches ?? {})) {
    const name = labelMachineId(design, id)
    if (!standby && design.mode === 'board' && requiresCache(design, id))
      cautions.push({
        kind: 'cache',
        subject: { name },
        text: t('board.cautionCacheStandby', { name, ms: challengePlatform.recoveryMs }),
      })
  }
  if (zone && !otherZone)
    cautions.push({ kind: 'zone', subject: { name: zone }, text: t('board.cautionZone', { zone }) })
  const broker = machines.find(({ kind }) => kind === 'broker')
  if (broker?.zones.length === 1)
    cautions.push({
      kind: 'broker',
      subject: { name: broker.name },
      text: t('board.cautionBroker', { ms: challengePlatform.recoveryMs }),
    })
  return [...cautions, ...listServiceCautions(design, otherZone !== undefined)]
}

/** A design in one zone already has a caution about that zone. */
function listServiceCautions(design: Design, hasSeveralZones: boolean): Risk[] {
  const { system, machines } = design
  return Object.entries(system.services).flatMap(([id, { replicas = 1 }]): Risk | Risk[] => {
    const name = labelService(design, id)
    if (replicas === 1) {
      const text = t('board.cautionInstance', { name, seconds: challengePlatform.restartMs / 1000 })
      return { kind: 'instance', subject: { name }, text }
    }
    const own = machines.filter((item) => item.kind === 'instance' && item.declaredAs === id)
    const [zone, otherZone] = new Set(own.flatMap(({ zones }) => zones))
    if (!hasSeveralZones || !zone || otherZone) return []
    const text = t('board.cautionServiceZone', { name, zone })
    return { kind: 'zone', subject: { name: zone }, text }
  })
}

const cacheFaults: readonly FaultRole[] = ['each-machine', 'cache-outage']

/** Lists the single caches that shield a database, unless a cache fails in the busiest trial. */
export function listCacheRisks(design: BoardDesign, stage: number): Risk[] {
  const { spec, system, routes } = design
  const trials = listStageTrials(spec, stage).map((id) => spec.trials[id]!)
  const highestRate = Math.max(...trials.map(({ rate }) => rate))
  const isTested = trials.some(
    ({ rate, faults = [] }) =>
      rate === highestRate && faults.some((fault) => cacheFaults.includes(fault)),
  )
  if (isTested) return []
  const cached = routes
    .filter(({ store }) => store?.kind === 'database')
    .flatMap(listHopStops)
    .flatMap(({ hop }) => (hop.part === 'cache' ? hop.store : []))
  return Object.entries(system.caches ?? {}).flatMap(([id, { standby, shards = 1 }]) => {
    if (standby || shards > 1 || !cached.includes(id) || requiresCache(design, id)) return []
    const name = labelMachineId(design, id)
    return { kind: 'misses', subject: { name }, text: t('board.cautionCacheMisses', { name }) }
  })
}

/** A request needs a cache that stores a table, carries pushes, or is not skipped in an outage. */
function requiresCache({ kit, board, routes }: BoardDesign, name: string): boolean {
  const optional = kit.choices.map(
    (choice) =>
      choice.options.find((option) => option.name === board.choices[choice.name])?.survivesOutageOf,
  )
  return routes.some(
    (route) =>
      (route.store?.kind === 'cache' &&
        route.store.name === name &&
        route.step.tables.some((table) => !optional.includes(table))) ||
      listHopStops(route).some(
        ({ hop }) => hop.store === name && (hop.part === 'pubsub' || hop.onOutage === 'fail'),
      ),
  )
}
