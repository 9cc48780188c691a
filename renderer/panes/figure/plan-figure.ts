/** Decides what the figure pane draws for a view, and which caption it has. */
import type { DrawnView, LabView } from '../../../app/protocol/lab-views.ts'
import type { ViewAnnotation } from '../../../app/sdk/orrery.d.ts'
import { t } from '../../base/i18n/translate.ts'
import { choosePeriod } from './choose-period.ts'
import { figureKinds } from './figure-kinds.ts'
import type { FigureKind, FigureRun, Frame, Period } from './frame.ts'
import { collectFlow } from './kinds/flow/collect-flow.ts'
import { flow } from './kinds/flow/flow.tsx'

export interface FigurePlan {
  /** Null if the figure is the flow of requests. */
  readonly view: DrawnView | null
  readonly kind: FigureKind<unknown>
  readonly data: unknown
  /** Sentences about what the figure cannot show. */
  readonly notes: readonly string[]
}

/** A run without a view, or whose view has a problem, shows the flow of its requests. */
export function planFigure(view: LabView | null, run: FigureRun): FigurePlan {
  if (view === null || view.kind === 'problem') {
    const notes = view ? [t('figure.problem', { title: view.title, message: view.message })] : []
    return { view: null, kind: flow as FigureKind<unknown>, data: collectFlow(run.reader), notes }
  }
  const { data, dropped = [], omittedCount = 0 } = view
  const notes = [
    ...(data.omissions ?? []),
    ...dropped.map((message) => t('figure.dropped', { message })),
    ...(omittedCount > 0 ? [t('figure.omitted', { count: omittedCount })] : []),
  ]
  return { view, kind: figureKinds[view.kind] as FigureKind<unknown>, data, notes }
}

export function getFigurePeriod(plan: FigurePlan, run: FigureRun, focusEvent: number): Period {
  const chosen = plan.kind.choosePeriod?.(plan.data, run, focusEvent)
  return chosen
    ? choosePeriod(chosen, run, 0)
    : choosePeriod(plan.view?.data.period, run, focusEvent)
}

/** Prefers a caption that is written for this run to one that is computed from it. */
export function getFigureCaption({ view, kind, data }: FigurePlan, frame: Frame): string {
  const findLatest = (captions: readonly ViewAnnotation[] = []) =>
    captions.findLast(({ event }) => frame.has(event))?.text
  const caption = findLatest(view?.captions) ?? findLatest(view?.data.annotations)
  return caption ?? kind.describe(data, frame)
}
