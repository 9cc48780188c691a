/** What keys, the palette and a lab's text do about labs of the reader's own. */
import { useActions } from '../commands/command-registry.ts'
import { useStore } from '../create-store.ts'
import { labStore } from '../store/lab.ts'
import { viewStore } from '../store/view.ts'
import { copyOpenLab } from './own-lab.ts'

/** Registers them. The text offers them before the stage has come, and where there is none. */
export function useOwnLabActions(): void {
  const isOpen = useStore(labStore, ({ contents }) => contents !== null)
  const isOwn = useStore(labStore, ({ contents }) => contents?.summary.own === true)
  useActions({
    ...(isOpen ? { 'copy-lab': () => void copyOpenLab() } : {}),
    ...(isOwn ? { 'own-lab': () => viewStore.set({ dialog: 'own-lab' }) } : {}),
  })
}
