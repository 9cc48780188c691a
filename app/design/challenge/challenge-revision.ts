/** A revision of a challenge is the platform version with which it was released. */
import type { DesignFiles } from './challenge-library.ts'
import { editSystem } from './edit-system.ts'
import { systemFile } from './parse-system.ts'
import { challengePlatform, firstEquivalentVersion } from './platform.ts'

/** Returns whether a result of this revision is also the result of the current one. */
export const hasCurrentRules = (revision: number): boolean =>
  revision >= firstEquivalentVersion && revision <= challengePlatform.version

/** Returns a design whose `system.ts` names the revision that it is written for. */
export function recordRevision(files: DesignFiles): DesignFiles {
  const system = editSystem(files[systemFile]!, [[['revision'], challengePlatform.version]])
  return { ...files, [systemFile]: system }
}
