/**
 * Lists the drawing of each kind of figure. To add a kind:
 *
 * 1. Declare its data in `app/model/sdk/views`. Export it from `orrery.d.ts`, add it to
 *    `ViewDataByKind`, and list the new types in `app/model/sdk/manifest.ts`.
 * 2. Write its parser and its parts in `app/simulation/judging/views/kinds`, and list it in
 *    `view-kinds.ts`.
 * 3. Write its drawing in `renderer/panes/figure/kinds`, and list it here. A drawing is a pure
 *    function of its data and a `Frame`, and it must fit into 800×460 px. Build it from
 *    `renderer/panes/figure/parts`. It needs no handlers: pass `event` to a dot, a cell, or a pill,
 *    or set `data-event` or `data-machine` on any other element. A machine shows its faults if it
 *    is an `InstanceBox` or a `MachineOutline`, or if its label uses `labelMachine`.
 * 4. Put its strings in `en.json` and `de.json` next to the drawing, and list the English file in
 *    `renderer/base/i18n/english.ts`.
 */
import type { DrawnDataByKind } from '../../../app/model/protocol/lab-views.ts'
import type { FigureKind } from './frame.ts'
import { architecture } from './kinds/architecture/architecture.tsx'
import { areas } from './kinds/areas/areas.tsx'
import { boundaries } from './kinds/boundaries/boundaries.tsx'
import { clocks } from './kinds/clocks/clocks.tsx'
import { connections } from './kinds/connections/connections.tsx'
import { copies } from './kinds/copies/copies.tsx'
import { feeds } from './kinds/feeds/feeds.tsx'
import { gate } from './kinds/gate/gate.tsx'
import { history } from './kinds/history/history.tsx'
import { levels } from './kinds/levels/levels.tsx'
import { logs } from './kinds/logs/logs.tsx'
import { messages } from './kinds/messages/messages.tsx'
import { nearby } from './kinds/nearby/nearby.tsx'
import { pages } from './kinds/pages/pages.tsx'
import { partitions } from './kinds/partitions/partitions.tsx'
import { postings } from './kinds/postings/postings.tsx'
import { queues } from './kinds/queues/queues.tsx'
import { replicas } from './kinds/replicas/replicas.tsx'
import { ring } from './kinds/ring/ring.tsx'
import { shuffle } from './kinds/shuffle/shuffle.tsx'
import { sketch } from './kinds/sketch/sketch.tsx'
import { spans } from './kinds/spans/spans.tsx'
import { split } from './kinds/split/split.tsx'
import { steps } from './kinds/steps/steps.tsx'
import { tape } from './kinds/tape/tape.tsx'
import { tiers } from './kinds/tiers/tiers.tsx'
import { windows } from './kinds/windows/windows.tsx'

export const figureKinds: {
  readonly [Kind in keyof DrawnDataByKind]: FigureKind<DrawnDataByKind[Kind]>
} = {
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
