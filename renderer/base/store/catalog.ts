/** Holds the list of labs and applies changes of their summaries. */

import type { LabCatalogue, LabSummary } from '../../../app/contract/api.ts'
import { createStore } from '../../create-store.ts'
import { readAfterChanges } from './held-saves.ts'
import { isLabOpen, labStore } from './lab.ts'
import { reuseEqualValues } from './reuse-equal-values.ts'
import { getRpcClient } from './rpc-client-and-notices.ts'
import { labSupportsSettings, resetSettingsForLab } from './run-settings.ts'
import { watchSavedWork } from './watch-saved-work.ts'
import { getWorkspace } from './workspace-kinds.ts'
import { getActiveDescription } from './workspaces.ts'

/** The catalogue, or the error that prevented it from loading. */
export const catalogueStore = createStore<{
  catalogue: LabCatalogue | null
  problem: string | null
}>({
  catalogue: null,
  problem: null,
})

/** Loads the catalogue and follows its changes from then on. */
export async function loadCatalogue(): Promise<void> {
  getRpcClient().on('labChanged', replaceSummary)
  watchSavedWork({ kind: 'catalogue', reload: reloadCatalogue })
  try {
    catalogueStore.set({ catalogue: await getRpcClient().catalogue(), problem: null })
  } catch (error) {
    catalogueStore.set({ problem: error instanceof Error ? error.message : String(error) })
  }
}

export function reloadCatalogue(): Promise<void> {
  return readAfterChanges('catalogue', getRpcClient().catalogue, (fresh) =>
    catalogueStore.set(({ catalogue }) => ({
      catalogue: reuseEqualValues(catalogue ?? fresh, fresh),
      problem: null,
    })),
  )
}

function replaceSummary(summary: LabSummary): void {
  catalogueStore.set(({ catalogue }) =>
    catalogue
      ? {
          catalogue: {
            ...catalogue,
            labs: catalogue.labs.map((lab) => (lab.id === summary.id ? summary : lab)),
          },
        }
      : {},
  )
  const state = labStore.get()
  if (!isLabOpen(state) || state.contents.summary.id !== summary.id) return
  const shown = getWorkspace(state).mergeSummary(summary)
  labStore.set({ contents: { ...state.contents, summary: shown } })
  if (summary.description === null || summary.description !== shown.description) return
  const active = getActiveDescription(labStore.get())!
  if (!labSupportsSettings(active)) resetSettingsForLab(active, { lab: summary.id })
}

/** Returns the title of a lab, a challenge, or a design of the user's own, by its lab ID. */
export function findLabTitle(id: string): string | undefined {
  const { labs = [], challenges = [], ownDesigns = [] } = catalogueStore.get().catalogue ?? {}
  const design = [...challenges, ...ownDesigns].find(({ lab }) => lab === id)
  return (design ?? labs.find((lab) => lab.id === id))?.title
}
