import type { StoreHistory } from '../../../app/model/trace/store-history.ts'

/** A history can take several megabytes, so only the latest one stays parsed. */
let latest: { readonly json: string; readonly history: StoreHistory } | undefined

/** Returns null if the run did not record its queues, logs, and caches. */
export function parseStoreHistory(json: string | undefined): StoreHistory | null {
  if (json === undefined) return null
  latest = { json, history: latest?.json === json ? latest.history : JSON.parse(json) }
  return latest.history
}
