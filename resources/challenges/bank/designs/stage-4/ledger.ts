import './lib/ledger-handlers.ts'
import { startRelay } from './lib/saga.ts'
import { callShard, getAccountShard, shards } from './lib/shards.ts'

// All credits for a shard share one call and one commit, and the
// merchant's balance is updated once for the whole batch.
void startRelay((credits) =>
  shards.map(async (shard) => {
    const batch = credits.filter(({ account }) => getAccountShard(account) === shard)
    if (batch.length > 0) await callShard(shard, 'credit', batch)
    return batch
  }),
)
