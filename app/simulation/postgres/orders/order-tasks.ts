/** The work that `orrery race` gives to lab processes. */

import type { LevelResult, OrderChoice } from '../../../model/protocol/order-types.ts'
import type { LabFiles } from '../../../model/protocol/run-types.ts'
import type { Task } from '../../../model/protocol/task-types.ts'

interface FileTask extends Task {
  /** The file. */
  readonly text: string
  readonly level: LevelResult['level']
}

/** Its result is a `LevelResult`. */
export interface OrderSearchTask extends FileTask {
  readonly kind: 'orders'
  readonly maxOrders: number
}

/** Its result has the type `OrderViews`. */
export interface OrderViewTask extends FileTask {
  readonly kind: 'order-views'
  readonly choices: readonly OrderChoice[]
}

export type OrderTask = OrderSearchTask | OrderViewTask

/** A job belongs to a lab, and these have none. */
export const noLab: LabFiles = { id: '', files: {} }
