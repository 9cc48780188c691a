import { createStore } from '../../create-store.ts'

/** The background run that is about to replace the figure, if there is one. */
export const pendingFigureStore = createStore<{ run: Promise<unknown> | null }>({ run: null })

/** Dims the figure until a run is available or another run is requested. */
export async function dimFigureUntil<Run>(run: Run | Promise<Run>): Promise<Run> {
  pendingFigureStore.set({ run: run instanceof Promise ? run : null })
  try {
    return await run
  } finally {
    if (pendingFigureStore.get().run === run) pendingFigureStore.set({ run: null })
  }
}
