/** The plan of `orrery race`: it searches the orders of a SQL file at each isolation level. */

import type { LabProcessReport } from '../model/protocol/lab-process-messages.ts'
import type {
  LevelResult,
  OrderProblem,
  OrderProgress,
  OrderReport,
  OrderViews,
} from '../model/protocol/order-types.ts'
import { isolationLevels, orderLimits } from '../model/protocol/order-types.ts'
import type { RunProblem } from '../model/protocol/run-types.ts'
import type { StartedJob, TaskDoneReport } from '../model/protocol/task-types.ts'
import type { OrderSearchTask, OrderViewTask } from '../simulation/postgres/orders/order-tasks.ts'
import { noLab } from '../simulation/postgres/orders/order-tasks.ts'
import type { OrderFile } from '../simulation/postgres/orders/parse-order-file.ts'
import {
  findFileLevel,
  OrderFileError,
  parseOrderFile,
} from '../simulation/postgres/orders/parse-order-file.ts'
import type { Supervisor } from '../simulation/supervisor/supervisor.ts'
import { executePlan } from './execute-plan.ts'
import type { Plan } from './plan.ts'
import { planInOrder, planRun } from './plan.ts'

export interface OrderRequest {
  readonly text: string
  /** The limit for each level. */
  readonly maxOrders?: number | undefined
  /** The number of levels that are searched at once. */
  readonly processes?: number
  /** Set if nobody waits for the result, so that every other job stops the search. */
  readonly isPreparation?: boolean
}

type LevelReport = TaskDoneReport<LevelResult>

const toProblem = ({ message, line }: RunProblem): OrderProblem => ({
  message,
  ...(line && { line }),
})

function* planOrders(
  { text, maxOrders = orderLimits.defaultOrders }: OrderRequest,
  onLevel: (result: LevelResult, sessions: readonly string[]) => void,
): Plan<OrderSearchTask, LevelReport, OrderReport> {
  let file: OrderFile
  try {
    file = parseOrderFile(text)
  } catch (error) {
    if (error instanceof OrderFileError) return { sessions: [], levels: [], error: error.problem }
    throw error
  }
  const sessions = file.sessions.map(({ name }) => name)
  const own = findFileLevel(file)
  const tasks = (own ? [own] : isolationLevels).map(
    (level) => ({ kind: 'orders', lab: noLab, text, level, maxOrders }) as const,
  )
  const reports = yield* planInOrder(
    tasks.map((task) => planRun<OrderSearchTask, LevelReport>(task)),
    ({ result }) => {
      if (result !== null) onLevel(result, sessions)
      return result === null || result.incomplete === 'stopped'
    },
  )
  const { error } = reports.at(-1)!
  const none = { verdict: 'inconclusive', orders: 0, pausedOrders: 0, findings: [] } as const
  const isStopped = error === null || error.code === 'stopped'
  const levels = tasks.flatMap(({ level }, index): LevelResult | never[] => {
    return reports[index]?.result ?? (isStopped ? { level, ...none, incomplete: 'stopped' } : [])
  })
  return { sessions, levels, error: isStopped ? null : toProblem(error) }
}

export function searchOrders(
  supervisor: Pick<Supervisor, 'execute'>,
  request: OrderRequest,
  onProgress: (progress: OrderProgress) => void = () => {},
): StartedJob<OrderReport> {
  const counts = new Map<string, number>()
  const finishedLevels: LevelResult[] = []
  let sessions: readonly string[] = []
  const report = (): void => {
    const orders = [...counts.values()].reduce((sum, count) => sum + count, 0)
    onProgress({ orders, sessions, finishedLevels: [...finishedLevels] })
  }
  const plan = planOrders(request, (result, names) => {
    sessions = names
    finishedLevels.push(result)
    report()
  })
  return executePlan(plan, {
    start(task, isAssistant) {
      const listen = (progress: LabProcessReport): void => {
        if (progress.type !== 'sweep-progress') return
        counts.set(task.level, progress.done)
        report()
      }
      const role = { isAssistant, isPreparation: request.isPreparation ?? false }
      return supervisor.execute(task, listen, role) as StartedJob<LevelReport>
    },
    getConcurrency: () => request.processes ?? 1,
  })
}

/** Finds what each session would read after each step of an order. */
export async function viewOrderSteps(
  supervisor: Pick<Supervisor, 'execute'>,
  order: Pick<OrderViewTask, 'text' | 'level' | 'choices'>,
): Promise<OrderViews | OrderProblem> {
  const task: OrderViewTask = { kind: 'order-views', lab: noLab, ...order }
  const { result, error } = await supervisor.execute(task).done
  return error === null ? (result as OrderViews) : toProblem(error)
}
