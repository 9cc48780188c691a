/** Shows the events that a replay file recorded, without running anything. */
import type { Params } from '../../app/contract/api.ts'
import { Readings } from '../../app/trace/indexes/indexed-trace.ts'
import { Messages } from '../../app/trace/indexes/link-messages.ts'
import type { TraceReader } from '../../app/trace/reader.ts'
import { takeStage } from '../current-run/follow-mode.ts'
import { blankRun } from '../current-run/run-state.ts'
import { runStore } from '../current-run/run-store.ts'

/** A replay file holds no check results, tables, or metrics, so those panes stay empty. */
export function showRecording(spec: Params<'startRun'>, trace: TraceReader | null): void {
  // Otherwise the lesson would replace the recording with its own run.
  takeStage()
  if (trace === null) {
    runStore.clear()
    return
  }
  const readings = new Readings(trace)
  readings.fold(() => false)
  const messages = new Messages(trace, new Uint8Array(0))
  runStore.show({ ...blankRun(), phase: 'done', spec, readings, messages }, trace.count)
}
