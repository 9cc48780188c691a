import { assertLeader, role } from './leader.ts'
import { append, apply, entries, exclusive } from './log.ts'

/** Handles a write on the leader and returns its log position. */
export async function write({ id, address }: { id: string; address: string }) {
  const entry = await exclusive(async () => {
    assertLeader(role.epoch)
    const entry = { position: entries.length + 1, epoch: role.epoch, id, address }
    await append([entry])
    await apply(entry.position)
    return entry
  })
  // The followers receive the entry later, in the background.
  return { position: entry.position }
}
