/** Connects the editor of Solve to the recorded steps of the failed run. */
import { useCallback, useEffect, useMemo, useRef, useState } from 'react'
import {
  chooseStartingStep,
  listChangedLines,
} from '../../../app/analysis/stepping/changed-lines.ts'
import { findLineSite } from '../../../app/analysis/stepping/line-executions.ts'
import type { SourceLocation } from '../../../app/model/trace/source-lines.ts'
import { showLabFile } from '../../base/store/displayed-code.ts'
import { editorPositionStore } from '../../base/store/editor-position.ts'
import type { LabState } from '../../base/store/lab.ts'
import { getVariantFileText } from '../../base/store/variant-files.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import type { EditorLineMark, LineInspector } from '../../panes/editor/decorations.ts'
import {
  chooseLineSteps,
  describeVariableAt,
  markExecutionCounts,
  markValues,
} from '../../panes/editor/recorded-values.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import type { Recording } from '../../workspace/stepping/record-steps.ts'
import { selectStep, useStepping } from '../../workspace/stepping/stepping-store.ts'
import { chooseFirstStep, getStartingFiles } from './first-step.ts'
import { isFailedRunOf } from './grading-store.ts'
import type { ExerciseState } from './use-exercise-state.ts'

export interface FailureValues {
  /** False if another run has replaced the failed one. */
  readonly isDisplayed: boolean
  readonly recording: Recording | null
  /** Whether the code has changed since the run. The editor then shows no values. */
  readonly isOutdated: boolean
  /**
   * In a warm-up or an incident, only the changed lines have values, until the user asks for more.
   * A failed check therefore does not move the editor to the cause of an incident. A warm-up adds
   * the line that the failed check points to.
   */
  readonly isBrief: boolean
  readonly showDetails: () => void
  /** The events that the failed check counted. */
  readonly counted: readonly number[]
  /** The line whose executions are listed. */
  readonly listed: SourceLocation | null
  readonly marks: readonly EditorLineMark[]
  readonly inspector: LineInspector | undefined
}

const noEvents: readonly number[] = []

/** `onSelectLine` is called when the user asks for the executions of a line. */
export function useFailureValues(
  state: ExerciseState,
  lab: LabState,
  onSelectLine: () => void,
): FailureValues {
  const { attempt, contents, exercise, report } = state
  const [detailedId, setDetailedId] = useState('')
  const isIncident = exercise.incident !== undefined
  const isBrief = (exercise.level === 'warm-up' || isIncident) && detailedId !== exercise.id
  const showDetails = useCallback(() => setDetailedId(exercise.id), [exercise.id])
  const spec = useRun((run) => run.spec)
  const isDisplayed = useMemo(() => isFailedRunOf(attempt, spec), [attempt, spec])
  const isLoaded = useRun(({ isWaiting, rows, reader }) => !isWaiting && rows >= reader.count)
  const { route, step, recording: recorded } = useStepping(isDisplayed)
  const counted = report.failure?.story?.counted ?? noEvents
  const event = report.failure?.event ?? 0

  // The step at the playhead can be in any file, so nothing is shown before the first is chosen.
  const available = isDisplayed && isLoaded ? recorded : null
  const [started, setStarted] = useState<Recording | null>(null)
  const startedTrace = useRef<unknown>(null)
  useEffect(() => {
    if (!isDisplayed) startedTrace.current = null
    // Another part of a long run is recorded only to show the step that the user has asked for.
    if (available && startedTrace.current !== available.run.steps.trace) {
      startedTrace.current = available.run.steps.trace
      // The user can open a step of the history before the recording arrives.
      if (panesStore.get().instrument?.view !== 'trace')
        selectStep(chooseFirstStep(available.run, state, counted))
    }
    setStarted(available)
  }, [available, isDisplayed])
  const recording = started === available ? available : null

  const readFile = (name: string) => getVariantFileText(contents, lab.edits, lab.variant, name)
  const isOutdated =
    recording?.run.steps.flow.files.some(
      ({ file, source }) => (readFile(file) ?? source) !== source,
    ) ?? false
  const site = recording && step >= 0 ? recording.run.steps.site(step) : null
  const briefLines = useMemo((): readonly SourceLocation[] => {
    if (recording === null) return []
    const { steps } = recording.run
    const changed = listChangedLines(steps, getStartingFiles(state))
    if (isIncident || changed.length === 0 || event === 0) return changed
    // The mistake can be a line that the learner should have removed.
    const { trace } = steps
    const file = trace.module(event) ?? `${trace.lane(trace.instance(event)).service}.ts`
    return [...changed, { file, line: trace.line(event) }]
  }, [recording])
  const isShown = (file: string, line: number): boolean =>
    !isBrief || briefLines.some((other) => other.file === file && other.line === line)
  useEffect(() => {
    if (site === null || isOutdated || readFile(site.file) === undefined) return
    if (!isShown(site.file, site.line)) return
    showLabFile(site.file)
    editorPositionStore.set({ revealRequest: { ...site, focus: false, keepsCaret: true } })
  }, [site, step, isBrief])

  const { file } = lab
  const current = isOutdated ? null : recording
  const [unexecuted, setUnexecuted] = useState<SourceLocation | null>(null)
  useEffect(() => setUnexecuted(null), [recording, step])
  const counts = useMemo(
    () => (current && !isBrief ? markExecutionCounts(current.run.steps, file) : []),
    [current, file, isBrief],
  )
  const overlay = useMemo(() => {
    if (current === null) return { marks: counts, inspector: undefined }
    const { run } = current
    const lines =
      route && site ? chooseLineSteps(run, route, file, step) : new Map<number, number[]>()
    const values = markValues(run, lines, step).filter(
      ({ line, color }) =>
        (color === 'fail' && !isIncident) ||
        isShown(file, findLineSite(run.steps, file, line)?.line ?? line),
    )
    const marks = [...counts, ...values]
    if (site?.file === file && !isBrief) marks.push({ line: site.line, kind: 'step' })
    const toStatement = (line: number): number => findLineSite(run.steps, file, line)?.line ?? line
    const inspector: LineInspector = {
      selectLine(clicked) {
        const line = toStatement(clicked)
        const target =
          lines.get(line)?.[0] ?? chooseStartingStep(run, [{ file, line }], event, counted)
        setUnexecuted(target < 0 ? { file, line } : null)
        selectStep(target)
        showDetails()
        onSelectLine()
      },
      async describeVariable(line, path) {
        const isTopLevel = findLineSite(run.steps, file, line)?.function === 0
        const parts = lines.get(toStatement(line)) ?? []
        const likely = [...lines.values()].flat()
        // A variable of the module is shown as it is now, unless a local one hides it.
        const isShared =
          current.variables.get(step)?.find(({ label }) => label === path[0])?.variable.scope ===
          'module'
        for (const part of isTopLevel && isShared && site?.file === file ? [step] : parts) {
          const value = await describeVariableAt(current, part, path, likely).catch(() => null)
          if (value !== null) return value
        }
        return null
      },
    }
    return { marks, inspector }
  }, [current, counts, route, site, step, file, event, counted, isBrief, onSelectLine])
  const listed = unexecuted ?? site
  return { isDisplayed, recording, isOutdated, isBrief, showDetails, counted, listed, ...overlay }
}
