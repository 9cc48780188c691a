/** Runs the orders of a SQL file on an empty database of this lab process. */

import { setImmediate } from 'node:timers/promises'
import type {
  IsolationLevel,
  LevelResult,
  OrderViews,
} from '../../app/model/protocol/order-types.ts'
import { isolationLevels } from '../../app/model/protocol/order-types.ts'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'
import { OrderDatabase } from '../../app/simulation/postgres/orders/order-database.ts'
import type {
  OrderSearchTask,
  OrderTask,
} from '../../app/simulation/postgres/orders/order-tasks.ts'
import {
  findFileLevel,
  OrderFileError,
  parseOrderFile,
} from '../../app/simulation/postgres/orders/parse-order-file.ts'
import { OrderSearch, viewOrder } from '../../app/simulation/postgres/orders/search-orders.ts'
import { findPgExtensionBundles } from '../../app/simulation/postgres/sql/supported-extensions.ts'
import { toRestorableCluster } from '../postgres/restorable-cluster.ts'
import type { SimulationThreadMessage } from './messages.ts'
import type { SimulationRunner } from './simulation-runner.ts'
import { reportRunPhase } from './single-run.ts'

type Post = (message: SimulationThreadMessage) => void

/** The search yields this often, so that it can report its progress and be stopped. */
const sliceMs = 50

export async function executeOrderTask(
  runner: SimulationRunner,
  run: number,
  task: OrderTask,
  post: Post,
): Promise<LevelResult | OrderViews | RunProblem> {
  const database = await runner.pool.takeEmpty()
  const announced = new Set<number>()
  // A statement that never ends is found at its first execution, and the watchdog names its line.
  const announce = (line: number): void => {
    if (announced.has(line)) return
    announced.add(line)
    reportRunPhase(post, run, 'running', { doing: { what: 'this statement', line } })
  }
  try {
    const file = parseOrderFile(task.text)
    for (const bundle of findPgExtensionBundles(task.text)) database.addExtension(bundle)
    const level = file.level ?? (findFileLevel(file) ? isolationLevels[0] : task.level)
    const orders = new OrderDatabase(
      toRestorableCluster(database),
      file,
      level as IsolationLevel,
      announce,
    )
    if (task.kind === 'order-views') return viewOrder(orders, task.choices)
    return await search(runner, run, task, new OrderSearch(orders), post)
  } catch (error) {
    if (error instanceof OrderFileError) return { code: 'lab', ...error.problem }
    if (database.fatal === null) throw error
    return { code: 'database', message: `The database has terminated: ${database.fatal}` }
  } finally {
    runner.pool.giveBack(database)
  }
}

async function search(
  runner: SimulationRunner,
  run: number,
  { level, maxOrders }: OrderSearchTask,
  orders: OrderSearch,
  post: Post,
): Promise<LevelResult> {
  const isOver = () => orders.isComplete || orders.orders >= maxOrders || runner.stopping
  while (!isOver()) {
    reportRunPhase(post, run, 'running', { doing: { what: 'a statement' } })
    const untilMs = performance.now() + sliceMs
    do orders.runNext()
    while (!isOver() && performance.now() < untilMs)
    const counts = { done: orders.orders, total: maxOrders, violations: 0 }
    post({ type: 'report', report: { type: 'sweep-progress', run, ...counts } })
    await setImmediate()
  }
  return orders.report(level, runner.stopping ? 'stopped' : 'limit')
}
