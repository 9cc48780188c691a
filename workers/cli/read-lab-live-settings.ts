import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import { getLabFolder } from '../content-paths.ts'
import { type LiveSettings, LiveStartError, readLiveSettings } from '../live/live-settings.ts'
import { UsageError } from './args/usage-error.ts'

export function readLabLiveSettings(labsFolder: string, { id, folder }: LabFiles): LiveSettings {
  try {
    return readLiveSettings(labsFolder, folder?.path ?? getLabFolder(labsFolder, id))
  } catch (error) {
    throw error instanceof LiveStartError ? new UsageError(error.message) : error
  }
}
