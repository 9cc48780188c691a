import type { ViewSpec } from '../../sdk/orrery.d.ts'
import { copies } from './kinds/copies.ts'
import { gate } from './kinds/gate.ts'
import { history } from './kinds/history.ts'
import { logs } from './kinds/logs.ts'
import { pages } from './kinds/pages.ts'
import { queues } from './kinds/queues.ts'
import { ring } from './kinds/ring.ts'
import { steps } from './kinds/steps.ts'
import { windows } from './kinds/windows.ts'
import type { ViewKind } from './view-parsers.ts'

export const viewKinds: Readonly<Record<ViewSpec['kind'], ViewKind>> = {
  copies,
  gate,
  history,
  logs,
  pages,
  queues,
  ring,
  steps,
  windows,
}
