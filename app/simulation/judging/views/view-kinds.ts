import type { ViewSpec } from '../../../model/sdk/orrery.d.ts'
import { architecture } from './kinds/architecture.ts'
import { areas } from './kinds/areas.ts'
import { boundaries } from './kinds/boundaries.ts'
import { clocks } from './kinds/clocks.ts'
import { connections } from './kinds/connections.ts'
import { copies } from './kinds/copies.ts'
import { feeds } from './kinds/feeds.ts'
import { gate } from './kinds/gate.ts'
import { history } from './kinds/history.ts'
import { levels } from './kinds/levels.ts'
import { logs } from './kinds/logs.ts'
import { messages } from './kinds/messages.ts'
import { nearby } from './kinds/nearby.ts'
import { pages } from './kinds/pages.ts'
import { partitions } from './kinds/partitions.ts'
import { postings } from './kinds/postings.ts'
import { queues } from './kinds/queues.ts'
import { replicas } from './kinds/replicas.ts'
import { ring } from './kinds/ring.ts'
import { shuffle } from './kinds/shuffle.ts'
import { sketch } from './kinds/sketch.ts'
import { spans } from './kinds/spans.ts'
import { split } from './kinds/split.ts'
import { steps } from './kinds/steps.ts'
import { tape } from './kinds/tape.ts'
import { tiers } from './kinds/tiers.ts'
import { windows } from './kinds/windows.ts'
import type { ViewKind } from './view-parsers.ts'

export const viewKinds: Readonly<Record<ViewSpec['kind'], ViewKind>> = {
  architecture,
  areas,
  boundaries,
  clocks,
  connections,
  copies,
  feeds,
  gate,
  history,
  levels,
  logs,
  messages,
  nearby,
  pages,
  partitions,
  postings,
  queues,
  replicas,
  ring,
  shuffle,
  sketch,
  spans,
  split,
  steps,
  tape,
  tiers,
  windows,
}
