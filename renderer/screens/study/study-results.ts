/** Holds the learner's wrong predictions and rehearsals. */

import type { ApiResult } from '../../../app/contract/api.ts'
import { toApiFailure } from '../../../app/contract/errors.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { createStore } from '../../create-store.ts'

export const studyResultsStore = createStore<
  ApiResult<'studyResults'> & { isLoaded: boolean; problem: string | null }
>({
  missed: [],
  rehearsals: [],
  isLoaded: false,
  problem: null,
})

export async function loadStudyResults(): Promise<void> {
  try {
    studyResultsStore.set({ ...(await getRpcClient().studyResults()), isLoaded: true })
  } catch (error) {
    studyResultsStore.set({ problem: toApiFailure(error).message })
    showError(error)
  }
}
