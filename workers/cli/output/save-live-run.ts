/** Implements `serve --save`. */
import { existsSync } from 'node:fs'
import type { Replay } from '../../../app/analysis/replay/replay-format.ts'
import type { LabFiles, RunDoneReport, RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { createRecordingName, RecordingFile, writePrivateFile } from '../../live/recording-file.ts'
import { RecordingSaver } from '../../live/recording-saver.ts'
import type { CliCommandContext } from '../resolve-run-arguments.ts'
import { describeSavedLab, formatSavedReplay } from './save-replay.ts'

export interface LiveRunFile {
  noteGrowth(read: () => RunSpec): void
  /** Saves the run and reports that. Returns whether the file now holds the recording. */
  finish(recorded: RunSpec, done: RunDoneReport, trace: TraceReader): Promise<boolean>
}

export async function openLiveRunFile(
  context: CliCommandContext,
  file: string,
  lab: LabFiles,
): Promise<LiveRunFile> {
  const { terminal, supervisor } = context
  const hasReplaced = existsSync(file)
  let latest: Replay | undefined
  const saver = new RecordingSaver({
    file: new RecordingFile(createRecordingName(lab.id), (text) => writePrivateFile(file, text)),
    lab: await describeSavedLab(context, lab),
    beforeSave(_, replay) {
      latest = replay
    },
    onProblem: (message) => terminal.printError(message),
  })
  return {
    noteGrowth: (read) => saver.noteGrowth(read),
    async finish(recorded, done, trace) {
      const { problem } = await saver.finish(supervisor, recorded, done, trace)
      terminal.printError(
        problem ?? formatSavedReplay(file, recorded, { replay: latest!, hasReplaced }),
      )
      return problem === undefined
    },
  }
}
