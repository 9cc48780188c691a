import { labStore } from '../../base/store/lab.ts'
import { openLab } from '../../base/store/open-lab.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'

/** Opens another revision of the open lab and remembers the choice. No edit is discarded. */
export async function switchLabRevision(revision: number): Promise<void> {
  const { id: lab } = labStore.get()
  if (lab === null) return
  // If the choice cannot be saved, it still applies until the app closes.
  await getRpcClient().selectRevision({ lab, revision }).catch(showError)
  await openLab({ lab, revision })
}
