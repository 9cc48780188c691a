import { formatHandIn, type HandIn, nameHandInFile } from '../../../app/analysis/formats/hand-in.ts'
import { version as appVersion } from '../../../package.json' with { type: 'json' }
import { downloadFile } from '../../base/controls/download.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'

/** For a design, `lab` is the ID under which its challenge opens. */
export async function saveHandIn(lab: string, handIn: HandIn): Promise<void> {
  const versions = await getRpcClient().readHandInVersions({ lab })
  downloadFile(nameHandInFile(handIn), [formatHandIn({ appVersion, ...versions, ...handIn })])
}
