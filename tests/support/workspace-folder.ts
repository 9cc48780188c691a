import { readLabRevision } from '../../workers/lab-revision.ts'
import { labsFolder } from './test-scope.ts'

/** Returns the name of a shipped lab's folders in `workspace` and `answers`. */
export const getWorkFolderName = (id: string): string => `${id}@${readLabRevision(labsFolder, id)}`

/** Returns the folder, within a data folder, that holds the edits of a shipped lab. */
export const getWorkspaceFolder = (id: string): string => `workspace/${getWorkFolderName(id)}`
