import type { Challenge, DesignFiles } from '../../app/design/challenge/challenge-library.ts'
import { getChallengeLabId } from './challenge-labs.ts'
import type { LabService } from './lab-service.ts'
import { openWorkspaceTarget } from './restore-targets.ts'

export async function backUpDesignCode(labService: LabService, challenge: Challenge) {
  const workspace = await labService.workspaces.openDesign(challenge)
  const target = await openWorkspaceTarget(workspace, {})
  target.backUp('whiteboard', 'Nothing was changed')
  return { target, consent: workspace.context.consent }
}

/** Backs up the user's code, and replaces it with files that are generated or approved. */
export async function replaceDesignCode(
  labService: LabService,
  challenge: Challenge,
  files: DesignFiles,
): Promise<{ saved: Promise<unknown> }> {
  const write = await labService.runSerially(async () => {
    const { target, consent } = await backUpDesignCode(labService, challenge)
    consent.recordSavedRun(files)
    const removed = Object.keys(target.current).map((file) => [file, null] as const)
    return target.write(new Map<string, string | null>([...removed, ...Object.entries(files)]))
  })
  labService.notifyChanged(getChallengeLabId(challenge))
  return write
}
