import { clamp, type FigureRun, type Period } from './frame.ts'

/**
 * Returns the period that a figure plays. If the event in focus comes after the declared period,
 * the period moves so that it includes the event. The last event stands for the result as a whole.
 */
export function choosePeriod(
  declared: Period | undefined,
  run: FigureRun,
  focusEvent: number,
): Period {
  const whole = { fromMs: 0, toMs: Math.max(run.endMs, 0.001) }
  if (declared === undefined) return whole
  const fromMs = clamp(declared.fromMs, 0, whole.toMs)
  const toMs = clamp(declared.toMs, 0, whole.toMs)
  if (toMs <= fromMs) return whole
  const focusMs = focusEvent < run.reader.count ? run.getMs(focusEvent) : 0
  if (focusMs <= toMs) return { fromMs, toMs }
  const spanMs = toMs - fromMs
  const endMs = Math.min(whole.toMs, focusMs + spanMs / 10)
  // A slightly longer period still shows how the story began.
  return { fromMs: endMs - fromMs <= 2 * spanMs ? fromMs : endMs - spanMs, toMs: endMs }
}
