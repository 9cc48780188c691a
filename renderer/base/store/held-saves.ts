/** Sends changes in order, and holds those that a lost connection interrupts until it is back. */
import { OrreryError } from '../../../app/contract/errors.ts'
import type { WorkKind } from '../../../app/contract/writing-methods.ts'
import { createStore } from '../../create-store.ts'
import { delayPageLeave, registerSaveOnPageLeave } from './save-on-page-leave.ts'

type Attempt = () => Promise<void>

export const heldSaveStore = createStore<{ attempts: readonly Attempt[] }>({ attempts: [] })

export const hasHeldSaves = (): boolean => heldSaveStore.get().attempts.length > 0

export const isConnectionLost = (error: unknown): boolean =>
  error instanceof OrreryError && error.code === 'lost'

export function holdSave(attempt: Attempt): void {
  heldSaveStore.set(({ attempts }) => ({ attempts: [...new Set([...attempts, attempt])] }))
}

/** For each kind of work, resolves when all changes that were sent so far have been answered. */
const answered = new Map<WorkKind, Promise<unknown>>()

/** Settles when the main process has answered, however long that takes. */
export function sendChange<Result>(
  kinds: readonly WorkKind[],
  send: () => Promise<Result>,
): Promise<Result> {
  const response = new Promise<Result>((resolve, reject) => {
    const attempt = (): Promise<void> =>
      send().then(resolve, (error) => (isConnectionLost(error) ? holdSave(attempt) : reject(error)))
    // A change must not overtake an earlier one.
    if (hasHeldSaves()) holdSave(attempt)
    else delayPageLeave(attempt())
  })
  for (const kind of kinds)
    answered.set(
      kind,
      Promise.allSettled([answered.get(kind), response]).then(() => {}),
    )
  return response
}

/** Passes `show` a result that includes every change of this window, so that it undoes none. */
export async function readAfterChanges<Result>(
  kind: WorkKind,
  read: () => Promise<Result>,
  show: (result: Result) => void,
): Promise<void> {
  const changes = answered.get(kind)
  if (changes) await changes
  const result = await read()
  if (answered.get(kind) === changes) show(result)
  else await readAfterChanges(kind, read, show)
}

async function sendHeldSaves(): Promise<void> {
  const { attempts } = heldSaveStore.get()
  heldSaveStore.set({ attempts: [] })
  await Promise.all(attempts.map((attempt) => attempt()))
}
registerSaveOnPageLeave(sendHeldSaves)
