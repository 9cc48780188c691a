/** Holds the learner's wrong predictions and rehearsals. */
import type { ApiResult } from '../../../app/contract/api.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { createStore } from '../../create-store.ts'

export const studyResultsStore = createStore<ApiResult<'studyResults'>>({
  missed: [],
  rehearsals: [],
})

export function loadStudyResults(): Promise<void> {
  return getRpcClient()
    .studyResults()
    .then((results) => studyResultsStore.set(results), showError)
}
