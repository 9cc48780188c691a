/** Saves the current run as a replay, either to a file or in the data folder. */

import { listCredentialNames } from '../../../app/analysis/inputs/inspect-inputs.ts'
import { captureRecording } from '../../../app/analysis/replay/recording.ts'
import { getReplayFileName, serializeReplay } from '../../../app/analysis/replay/replay-format.ts'
import { toStoryWitness } from '../../../app/analysis/story/story-input.ts'
import { selectInputSettings } from '../../../app/model/protocol/input-settings.ts'
import { chooseFile } from '../../base/controls/choose-file.ts'
import type { ChosenFile } from '../../base/controls/chosen-file.ts'
import { downloadFile } from '../../base/controls/download.ts'
import { t } from '../../base/i18n/translate.ts'
import { confirmCredentials } from '../../base/store/confirm-credentials.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { runStore } from '../current-run/run-store.ts'
import { tellRunStory } from '../current-run/tell-run-story.ts'
import { replayStore } from './replay-status.ts'

/** Serializes the displayed run or recording as a replay file. */
async function serializeCurrentRun(): Promise<{ name: string; text: string } | null> {
  const { recorded } = replayStore.get().replaying ?? {}
  if (recorded) return { name: getReplayFileName(recorded), text: serializeReplay(recorded) }
  const { state } = runStore
  const { run, result, reader: trace } = state
  if (run === null || result === null) {
    showNotice(t('replay.nothingToPin'))
    return null
  }
  const recording = await captureRecording({ ...state, result, trace }, (check) =>
    tellRunStory(state, toStoryWitness(check)),
  )
  const file = await getRpcClient().replayText({ run, recording })
  if (!file.hasEvents) showNotice(t('replay.eventsOmitted'))
  return file
}

/** Saves the current run through the browser's download or the native save dialog. */
export async function downloadReplay(): Promise<void> {
  try {
    const file = await serializeCurrentRun()
    if (file === null) return
    confirmCredentials(
      listCredentialNames(
        selectInputSettings(runStore.state.runRequest ?? runSettingsStore.get().openedInputs ?? {}),
      ),
      () => downloadFile(file.name, new Blob([file.text], { type: 'application/json' })),
    )
  } catch (error) {
    showError(error)
  }
}

/** Saves the current run in the data folder. */
export async function saveReplayToDataFolder(): Promise<void> {
  try {
    const file = await serializeCurrentRun()
    if (file === null) return
    await getRpcClient().keepReplay({ text: file.text })
    showNotice(t('replay.pinned'))
  } catch (error) {
    showError(error)
  }
}

/** Opens a file picker for replay files. */
export function chooseReplayFile(open: (file: ChosenFile) => void): void {
  chooseFile({ title: t('actions.open-replay'), extension: 'orrery' }, open)
}
