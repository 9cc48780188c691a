/**
 * The parts that a route can contain, and their decisions. Every challenge offers all of them.
 *
 * To add a part, add its name and decisions to `board-types.ts`. The compiler then requires its
 * entries here and in `parse-board.ts`, `plan-functions.ts`, and `generate-design.ts`. If the part
 * needs a machine, also extend `resolve-board.ts`, `check-route.ts`, and `edit-routes.ts`. In
 * generated code, put a name that the learner chose only in a string or a comment.
 */
import { findKeyExpression, findStep } from './board-lookup.ts'
import type { ProblemCode } from './board-problems.ts'
import type { Board, DecisionName, Hop, PartKind } from './board-types.ts'
import type { Kit, KitStep, StepKind } from './kit-types.ts'

/** The parentheses keep these values apart from the names of machines and fields. */
export const inMemory = '(memory)'
export const noPartitionKey = '(none)'

export const maxHops = 8

export type Decision = NumberDecision | OptionDecision

/** The value is an integer. If the name ends in `Ms`, it is a duration. */
export interface NumberDecision {
  readonly name: DecisionName
  readonly type: 'number'
  readonly min: number
  readonly max: number
}

export interface OptionDecision {
  readonly name: DecisionName
  /** An `option` is a fixed word or a number. A `name` comes from the board or the kit. */
  readonly type: 'option' | 'name'
  readonly options: readonly (string | number)[]
}

interface PartDefinition {
  /** Whether the toolbar shows the part outside its menu. */
  readonly isCommon: boolean
  readonly accepts: readonly StepKind[]
  /** Why other kinds of step refuse the part. */
  readonly refusal: ProblemCode
  /** Whether the part runs in the service that owns the step's tables. */
  readonly isAtDatabase?: boolean
  /** Whether the rest of the route stays in the caller's transaction. */
  readonly keepsTransaction?: boolean
  /** The decisions that a new hop starts with. All others are blank. */
  readonly initial?: Omit<Hop, 'part'>
  decisions?(context: { kit: Kit; board: Board; step: KitStep; hop: Hop }): Decision[]
}

function range(name: DecisionName, min: number, max: number): Decision {
  return { name, type: 'number', min, max }
}

function oneOf(name: DecisionName, ...options: (string | number)[]): Decision {
  return { name, type: 'option', options }
}

function named(name: DecisionName, options: readonly string[]): Decision {
  return { name, type: 'name', options }
}

const chooseService = ({ system }: Board) => named('service', Object.keys(system.services))
const onDuplicate = oneOf('onDuplicate', 'apply', 'skip')
const interval = range('intervalMs', 50, 10_000)
const forEffects = { accepts: ['effect'], refusal: 'needsEffect' } as const
const forWrites = { refusal: 'needsWrite', keepsTransaction: true } as const

/** Returns whether a step's input contains the key under which a hop caches. */
export function canEvict(step: KitStep, { part, key }: Hop): boolean {
  if (part !== 'cache' || key === undefined) return false
  return key.split(', ').every((field) => findKeyExpression(step, field) !== undefined)
}

export const partCatalog: Readonly<Record<PartKind, PartDefinition>> = {
  cache: {
    isCommon: true,
    accepts: ['read', 'write'],
    refusal: 'needsResult',
    keepsTransaction: true,
    decisions: ({ board, step: { fields }, hop }) => [
      named('store', [...Object.keys(board.system.caches ?? {}), inMemory]),
      named('key', fields.length > 1 ? [...fields, fields.join(', ')] : fields),
      range('ttlMs', 100, 60_000),
      hop.store === inMemory ? range('maxEntries', 1, 1000) : oneOf('onOutage', 'fail', 'skip'),
    ],
  },
  replica: {
    isCommon: true,
    accepts: ['read'],
    refusal: 'needsRead',
    isAtDatabase: true,
    decisions: () => [
      oneOf('onMiss', 'trust', 'primary'),
      oneOf('maxLagMs', 100, 500, 1500, 5000, 'unlimited'),
    ],
  },
  queue: {
    isCommon: true,
    ...forEffects,
    initial: { concurrency: 1 },
    decisions: ({ board }) => [chooseService(board), range('concurrency', 1, 50), onDuplicate],
  },
  log: {
    isCommon: true,
    ...forEffects,
    decisions: ({ board, step }) => [
      named('log', Object.keys(board.system.logs ?? {})),
      named('partitionKey', [...step.fields, noPartitionKey]),
      chooseService(board),
      onDuplicate,
    ],
  },
  outbox: {
    isCommon: true,
    ...forEffects,
    initial: { intervalMs: 800, limit: 50, leaseMs: 1000 },
    decisions: () => [interval, range('limit', 1, 200), range('leaseMs', 100, 30_000)],
  },
  batch: { isCommon: true, ...forEffects, decisions: () => [range('waitMs', 1, 5000)] },
  transaction: {
    isCommon: true,
    accepts: ['write', 'effect', 'job'],
    ...forWrites,
    isAtDatabase: true,
  },
  evict: {
    isCommon: false,
    accepts: ['write', 'effect'],
    ...forWrites,
    decisions({ kit, board, step }) {
      const isCached = (name: string) => board.routes[name]?.some((hop) => canEvict(step, hop))
      return [named('read', kit.steps.map(({ name }) => name).filter(isCached))]
    },
  },
  split: { isCommon: false, ...forEffects, keepsTransaction: true },
  afterCommit: { isCommon: false, ...forEffects },
  background: { isCommon: false, ...forEffects },
  fork: {
    isCommon: false,
    accepts: ['read', 'write', 'effect'],
    refusal: 'needsClass',
    keepsTransaction: true,
    decisions({ step }) {
      const names = step.classes.map(({ name }) => name)
      return [named('class', names)]
    },
  },
  timer: {
    isCommon: false,
    accepts: ['job'],
    refusal: 'needsJob',
    decisions: ({ board }) => [chooseService(board), interval, range('limit', 1, 1000)],
  },
  cdn: { isCommon: false, accepts: ['download'], refusal: 'needsDownload' },
  pubsub: {
    isCommon: false,
    accepts: ['effect'],
    refusal: 'needsPush',
    decisions: ({ board }) => [
      named('store', Object.keys(board.system.caches ?? {})),
      oneOf('channels', 'perUser', 'shared'),
      oneOf('onResubscribe', 'continue', 'sync'),
    ],
  },
}

/** The parts in the order of the toolbar. */
export const partKinds = Object.keys(partCatalog) as PartKind[]

/** Returns the decisions of a hop, of which there are at most four. */
export function listDecisions(kit: Kit, board: Board, route: string, hop: Hop): Decision[] {
  return partCatalog[hop.part].decisions?.({ kit, board, step: findStep(kit, route)!, hop }) ?? []
}
