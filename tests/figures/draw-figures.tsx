/** Draws a lab's figures as static HTML, without building or starting the app. */

import { renderToStaticMarkup } from 'react-dom/server'
import { iterateLessonLinks } from '../../app/content/lesson/find-lesson-links.ts'
import { parseMarkdownBlocks } from '../../app/content/lesson/parse-markdown-blocks.ts'
import { type EventLink, resolveEventLink } from '../../app/content/lesson/resolve-event-link.ts'
import { resolveFigureCue } from '../../app/content/lesson/resolve-figure-cue.ts'
import { resolveRunReference } from '../../app/content/lesson/resolve-run-reference.ts'
import { createSupervisor } from '../../app/judge/create-supervisor.ts'
import type { LabDescription } from '../../app/model/protocol/lab-description.ts'
import type { LabFiles, RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { FigureDrawing } from '../../renderer/panes/figure/FigureDrawing.tsx'
import { clamp, createFrame, FigureRun } from '../../renderer/panes/figure/frame.ts'
import {
  getFigureCaption,
  getFigurePeriod,
  planFigure,
} from '../../renderer/panes/figure/plan-figure.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { runWithTrace } from '../support/traced-run.ts'

export interface DrawingOptions {
  readonly root: string
  readonly lab: string
  /**
   * Link addresses such as `edge/naive/end`. `~MS` picks a time, and `#TITLE` is the link's title.
   */
  readonly addresses: readonly string[]
  readonly sizes: readonly (readonly [width: number, height: number])[]
  /** Stops before the first moment that needs one more run. */
  readonly maxRuns?: number
  readonly code?: Readonly<Record<string, string>>
}

export interface DrawnFigure {
  readonly name: string
  readonly caption: string
  readonly notes: readonly string[]
  /** One `<svg>` for each size. */
  readonly drawings: readonly string[]
}

/** Draws the given moments or, by default, every moment that the lesson links to. */
export async function drawFigures(options: DrawingOptions): Promise<DrawnFigure[]> {
  const fork = createLabProcessForker(`${options.root}/out/workers/lab.process.js`, 'cold')
  const supervisor = createSupervisor({
    fork,
    clock: systemClock,
    spares: 0,
    keep: 1,
    reuseBelowMb: 2_000,
  })
  try {
    const files = readLabFiles(`${options.root}/patterns`, options.lab)
    const { lab, error } = await supervisor.describe(files)
    if (lab === null) throw new Error(error!.message)
    return await drawLabFigures(supervisor, files, lab, options)
  } finally {
    supervisor.close()
  }
}

export async function drawLabFigures(
  supervisor: Supervisor,
  files: LabFiles,
  lab: LabDescription,
  options: Omit<DrawingOptions, 'root' | 'lab'>,
): Promise<DrawnFigure[]> {
  const runs = new Map<string, ReturnType<typeof execute>>()
  const figures = new Map<string, DrawnFigure>()
  let title: string | null = null
  for (const { link, atMs } of listMoments(files, options.addresses)) {
    const reference = link.run && resolveRunReference(link.run, lab)
    if (typeof reference === 'string') throw new Error(reference)
    if (reference === null) continue
    const key = JSON.stringify(reference)
    const spec = { lab: files, ...reference, code: options.code ?? {}, history: true }
    if (!runs.has(key) && runs.size === options.maxRuns) break
    if (!runs.has(key)) runs.set(key, execute(supervisor, spec))
    const run = await runs.get(key)!
    const cue = link.pane === null ? null : resolveFigureCue(link.pane, reference.scenario, lab)
    if (typeof cue === 'string') throw new Error(cue)
    title = cue?.title ?? title
    const row = resolveEventLink(link, lab, run)
    if (typeof row === 'string') throw new Error(row)
    const query = Object.entries(reference.knobs).map((pair) => `?${pair.join('=')}`)
    const name = `${reference.scenario}/${reference.variant}${query.join('')}/${link.selector}`
    const figure = draw(run, lab, { title, part: cue?.part ?? null, row, atMs }, options.sizes)
    if (figure !== null)
      figures.set(`${key} ${title} ${row} ${atMs}`, {
        ...figure,
        name: `${name} at ${figure.name}`,
      })
  }
  return [...figures.values()]
}

/** Draws the end of a run in each of its figures. */
export async function drawRunEnd(
  supervisor: Supervisor,
  lab: LabDescription,
  spec: RunSpec,
  sizes: DrawingOptions['sizes'],
): Promise<DrawnFigure[]> {
  const run = await execute(supervisor, { ...spec, history: true })
  const titles = run.views.length > 0 ? run.views.map(({ title }) => title) : [null]
  return titles.flatMap((title) => {
    const figure = draw(
      run,
      lab,
      { title, part: null, row: run.trace.count, atMs: undefined },
      sizes,
    )
    return figure === null ? [] : { ...figure, name: title ?? '' }
  })
}

function listMoments(
  files: LabFiles,
  addresses: readonly string[],
): { link: EventLink; atMs?: number }[] {
  const listLinks = (markdown: string): EventLink[] =>
    [...iterateLessonLinks(parseMarkdownBlocks(markdown))].flatMap((link) =>
      link.kind === 'instant' ? link.at : [],
    )
  if (addresses.length === 0)
    return listLinks(files.files['note.md']!.replace(/^---[\s\S]*?\n---/, '')).map((link) => ({
      link,
    }))
  return addresses.flatMap((text) => {
    const [, address, ms, title] = /^([^~#]*)(?:~([\d.]+))?(?:#(.*))?$/.exec(text)!
    const links = listLinks(`[moment](@${address}${title ? ` "${title}"` : ''})`)
    return links.map((link) => ({ link, ...(ms && { atMs: Number(ms) }) }))
  })
}

async function execute(supervisor: Supervisor, spec: RunSpec) {
  const { done, trace } = await runWithTrace(supervisor, spec)
  const { result, views = [] } = done
  if (trace.count === 0) throw new Error(result.error?.message)
  return { trace, result, views }
}

function draw(
  { trace, result, views }: Awaited<ReturnType<typeof execute>>,
  lab: LabDescription,
  moment: { title: string | null; part: string | null; row: number; atMs: number | undefined },
  sizes: DrawingOptions['sizes'],
): DrawnFigure | null {
  const run = new FigureRun(trace, result.virtualMs, lab.services)
  const plan = planFigure(
    views.find(({ title }) => title === moment.title) ?? views[0] ?? null,
    run,
  )
  const { kind, data, notes } = plan
  if (kind === undefined) return null
  const period = getFigurePeriod(plan, run, moment.row)
  const nowMs = clamp(moment.atMs ?? run.getMs(moment.row), period.fromMs, period.toMs)
  const row = nowMs === run.getMs(moment.row) ? moment.row : trace.rowAt(nowMs * 1_000)
  const shared = {
    run,
    period,
    nowMs,
    row,
    coverRow: null,
    focusEvent: moment.row,
    part: moment.part,
  }
  const frames = sizes.map(([width, height]) => createFrame({ ...shared, width, height }))
  const caption = getFigureCaption(plan, frames[0]!)
  const drawings = frames.map((frame) =>
    renderToStaticMarkup(<FigureDrawing {...{ kind, data, frame, caption }} scale={1} />),
  )
  return { name: `${Math.round(nowMs)} ms`, caption, notes, drawings }
}
