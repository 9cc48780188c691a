import { encodeId } from './id-format.ts'

/** Returns a new ID. For a reply, `_parentId` identifies the message that it answers. */
export async function nextId(_parentId?: bigint): Promise<bigint> {
  // Only the time and the node ID distinguish two IDs.
  return encodeId({ timestampMs: Date.now(), counter: 0 })
}
