import { simulationVersion } from '../../app/analysis/replay/replay-format.ts'
import { hashGradedCode } from '../../app/content/rebase/hash-graded-code.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import type { handInMethods } from '../../app/contract/hand-ins.ts'
import { hashChallenge } from '../../app/design/challenge/hash-challenge.ts'
import type { LabService } from '../labs/lab-service.ts'

export function createHandInHandlers(
  labService: LabService,
): Pick<ApiHandlers, keyof typeof handInMethods> {
  return {
    readHandInVersions: async ({ lab }) => {
      const { challenge, files } = await labService.lab(lab)
      const labHash = challenge ? hashChallenge(challenge) : hashGradedCode(files.files)
      return { simulation: simulationVersion, labHash }
    },
  }
}
