import { type ComponentProps, useEffect, useState } from 'react'
import { type EventLink, resolveEventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import { resolveFigureCue } from '../../../app/content/lesson/resolve-figure-cue.ts'
import { resolveRunReference } from '../../../app/content/lesson/resolve-run-reference.ts'
import type { LabSummary } from '../../../app/contract/api.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import { createRunRequest } from '../../base/store/run-settings.ts'
import { browserFrameScheduler } from '../../workspace/current-run/frame-scheduler.ts'
import type { RunState } from '../../workspace/current-run/run-state.ts'
import { RunStore } from '../../workspace/current-run/run-store.ts'
import { FigureDrawing } from './FigureDrawing.tsx'
import { clamp, createFrame, drawingSize, FigureRun } from './frame.ts'
import { LabThumbnail } from './LabThumbnail.tsx'
import { getFigureCaption, getFigurePeriod, planFigure } from './plan-figure.ts'
import './figure.css'

type Drawing = ComponentProps<typeof FigureDrawing>

/** All still figures share one store and take turns, because a page can have dozens. */
const store = new RunStore({ client: getRpcClient, frames: browserFrameScheduler })
let queue: Promise<unknown> = Promise.resolve()

/** Draws one moment of a shipped lab. If its run fails, the lab's thumbnail takes its place. */
export function StillFigure(props: {
  lab: LabSummary
  link: EventLink | undefined
  /** Hides everything that hints at later events, which a question may ask about. */
  isCovered?: boolean
}) {
  const { lab, link, isCovered = false } = props
  const [drawing, setDrawing] = useState<Drawing | null>()
  const { id, description } = lab
  const isDescribed = description !== null
  useEffect(() => {
    if (!description || !link) return setDrawing(null)
    const controller = new AbortController()
    const { signal } = controller
    queue = queue
      .then(() => (signal.aborted ? null : drawLink(description, link, isCovered, signal)))
      .catch(() => null)
      .then((drawn) => signal.aborted || setDrawing(drawn))
    return () => controller.abort()
  }, [id, isDescribed, link, isCovered])
  return (
    <figure className="still-figure" aria-busy={drawing === undefined}>
      <figcaption aria-hidden="true">{drawing?.caption}</figcaption>
      {drawing ? <FigureDrawing {...drawing} /> : <LabThumbnail lab={lab} />}
    </figure>
  )
}

/** Resolves when every figure that has been requested so far is drawn. */
export const waitForStillFigures = (): Promise<unknown> => queue

function waitForRun(signal: AbortSignal): Promise<RunState> {
  return new Promise((resolve) => {
    const check = (): void => {
      const { phase, rows, reader } = store.state
      const hasEnded = phase === 'failed' || (phase === 'done' && rows === reader.count)
      if (!hasEnded && !signal.aborted) return
      unsubscribe()
      resolve(store.state)
    }
    const unsubscribe = store.subscribe(check)
    signal.addEventListener('abort', check)
  })
}

/** A link without a title keeps the view of the link before it. */
const findTitle = (link: EventLink | null): string | null =>
  link && (link.pane ?? findTitle(link.after))

async function drawLink(
  lab: LabDescription,
  link: EventLink,
  isCovered: boolean,
  signal: AbortSignal,
): Promise<Drawing | null> {
  const target = link.run && resolveRunReference(link.run, lab)
  if (target === null || typeof target === 'string') return null
  const settings = { ...target, faults: [], withoutScenarioFaults: false }
  store.start(createRunRequest(lab.id, target.variant, settings))
  const { reader, result, views } = await waitForRun(signal)
  store.clear()
  if (signal.aborted || result === null || result.error !== null) return null
  const event = resolveEventLink(link, lab, { trace: reader, result })
  if (typeof event === 'string') return null
  const cue = resolveFigureCue(findTitle(link) ?? '', target.scenario, lab)
  const view = views.find(({ title }) => typeof cue === 'object' && title === cue?.title)
  const run = new FigureRun(reader, result.virtualMs, lab.services)
  const plan = planFigure(view ?? views[0] ?? null, run)
  const period = getFigurePeriod(plan, run, event)
  const nowMs = clamp(run.getMs(event), period.fromMs, period.toMs)
  const frame = createFrame({
    run,
    period,
    nowMs,
    row: nowMs === run.getMs(event) ? event : reader.rowAt(nowMs * 1_000),
    width: drawingSize.minWidth,
    height: drawingSize.minHeight,
    coverRow: isCovered ? event : null,
    focusEvent: event,
    part: null,
  })
  return {
    kind: plan.kind,
    data: plan.data,
    frame,
    caption: getFigureCaption(plan, frame),
    scale: 1,
  }
}
