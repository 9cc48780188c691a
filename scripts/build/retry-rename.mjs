import { renameWithRetriesSync } from '../../workers/retry-rename.ts'

const retryMs = 100

/**
 * On Windows, a virus scanner can hold a new file open, so a rename is retried there for 10 s.
 * @param {string} from
 * @param {string} to
 */
export function renameWithRetries(from, to, retries = process.platform === 'win32' ? 100 : 0) {
  renameWithRetriesSync(from, to, Array(retries).fill(retryMs))
}
