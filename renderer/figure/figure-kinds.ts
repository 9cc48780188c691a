import type { DrawnDataByKind } from '../../app/protocol/lab-views.ts'
import type { FigureKind } from './frame.ts'
import { copies } from './kinds/copies/copies.tsx'
import { gate } from './kinds/gate/gate.tsx'
import { logs } from './kinds/logs/logs.tsx'
import { pages } from './kinds/pages/pages.tsx'
import { queues } from './kinds/queues/queues.tsx'
import { steps } from './kinds/steps/steps.tsx'

/** The kinds that are drawn from a frame. `LabViewDrawing` draws the others. */
export const figureKinds: {
  readonly [Kind in keyof DrawnDataByKind]?: FigureKind<DrawnDataByKind[Kind]>
} = {
  copies,
  gate,
  logs,
  pages,
  queues,
  steps,
}
