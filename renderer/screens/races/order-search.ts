/** Holds the window's search of orders, and the part of its result that the user has selected. */
import type {
  FindingKind,
  LevelResult,
  OrderFinding,
  OrderProblem,
  OrderViews,
} from '../../../app/model/protocol/order-types.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import { createStore } from '../../create-store.ts'

export interface OrderSearch {
  readonly id: number
  /** The file, and the text that it had when the search began. */
  readonly name: string
  readonly text: string
  readonly isRunning: boolean
  readonly orders: number
  readonly sessions: readonly string[]
  readonly levels: readonly LevelResult[]
  readonly error: OrderProblem | null
}

export interface OrderSearchState {
  readonly search: OrderSearch | null
  /** The user's choices, which are null until the user makes them. */
  readonly level: LevelResult['level'] | null
  readonly kind: FindingKind | null
  /** The index of the selected step, or null for the outcome of the order. */
  readonly step: number | null
  /** The rows after each step, for the findings that the user has stepped through. */
  readonly views: ReadonlyMap<OrderFinding, OrderViews | OrderProblem | 'loading'>
}

const unselected = { level: null, kind: null, step: null, views: new Map() } as const

export const orderSearchStore = createStore<OrderSearchState>({ search: null, ...unselected })

let lastId = 0

export async function startOrderSearch(name: string, text: string): Promise<void> {
  const id = ++lastId
  const search = { id, name, text, orders: 0, sessions: [], levels: [], error: null }
  orderSearchStore.set({ search: { ...search, isRunning: true }, ...unselected })
  const update = (change: Partial<OrderSearch>): void =>
    orderSearchStore.set(({ search: before }) => {
      if (before?.id !== id) return {}
      // A finished level keeps its identity, because the user may be stepping through it.
      const levels = [...before.levels, ...(change.levels ?? []).slice(before.levels.length)]
      return { search: { ...before, ...change, levels } }
    })
  const client = getRpcClient()
  const stopListening = client.on('orderProgress', (progress) => {
    const { orders, sessions, finishedLevels: levels } = progress
    if (progress.search === id) update({ orders, sessions, levels })
  })
  try {
    update({ ...(await client.searchOrders({ search: id, text })), isRunning: false })
  } catch (error) {
    update({ error: { message: (error as Error).message }, isRunning: false })
  } finally {
    stopListening()
  }
}

export function stopOrderSearch(): void {
  if (!orderSearchStore.get().search?.isRunning) return
  // A lost connection ends the search too, and its own call reports that.
  getRpcClient()
    .stopOrderSearch()
    .catch(() => {})
}

export interface OrderSelection {
  readonly level: LevelResult | undefined
  readonly finding: OrderFinding | undefined
}

/** The default is the gravest finding of the first level that has failed. */
export function findSelection({ search, level: chosen, kind }: OrderSearchState): OrderSelection {
  const levels = search?.levels ?? []
  const level =
    levels.find((it) => it.level === chosen) ??
    levels.find(({ verdict }) => verdict === 'failed') ??
    levels[0]
  return { level, finding: level?.findings.find((it) => it.kind === kind) ?? level?.findings[0] }
}

export function selectFinding(level: LevelResult['level'], kind: FindingKind | null): void {
  orderSearchStore.set({ level, kind, step: null })
}

/** Any index outside the steps selects the outcome. */
export function selectStep(index: number): void {
  const { level, finding } = findSelection(orderSearchStore.get())
  if (level === undefined || finding === undefined) return
  const step = index in finding.simplest.steps ? index : null
  orderSearchStore.set({ level: level.level, kind: finding.kind, step })
  if (step !== null) void loadViews(level.level, finding)
}

/** The outcome follows the last step and precedes the first. */
export function moveStep(by: 1 | -1): void {
  const state = orderSearchStore.get()
  const count = findSelection(state).finding?.simplest.steps.length ?? 0
  selectStep((state.step ?? (by === 1 ? -1 : count)) + by)
}

/** A request that has failed is repeated at the next step. */
async function loadViews(level: LevelResult['level'], finding: OrderFinding): Promise<void> {
  const { search, views } = orderSearchStore.get()
  const known = views.get(finding)
  if (known === 'loading' || Array.isArray(known)) return
  const keep = (value: OrderViews | OrderProblem | 'loading'): void =>
    orderSearchStore.set((state) => ({ views: new Map(state.views).set(finding, value) }))
  keep('loading')
  const order = { text: search!.text, level, choices: [...finding.simplest.choices] }
  try {
    keep((await getRpcClient().viewOrderSteps(order)).views)
  } catch (error) {
    keep({ message: (error as Error).message })
  }
}
