/** Records why tests are skipped, so that the summary of a test command can state it. */
import { TestRunner } from 'vitest'

declare module 'vitest' {
  interface TaskMeta {
    missingPrerequisites?: string[]
  }
}

/** Use the result in `runIf`. `prerequisite` completes the sentence "The test needs …". */
export function requires(isMet: unknown, prerequisite: string): boolean {
  if (isMet) return true
  const { meta } = TestRunner.getCurrentSuite().file
  meta.missingPrerequisites = [...(meta.missingPrerequisites ?? []), prerequisite]
  return false
}

export const requiresLinux = (): boolean => requires(process.platform === 'linux', 'Linux')

export const requiresPosix = (): boolean => requires(process.platform !== 'win32', 'Linux or macOS')
