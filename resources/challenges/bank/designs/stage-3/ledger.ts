import './lib/ledger-handlers.ts'
import { startRelay } from './lib/saga.ts'
import { callShard, getAccountShard } from './lib/shards.ts'

// Each credit is one call and one commit on the recipient's shard.
void startRelay((credits) =>
  credits.map(async (credit) => {
    await callShard(getAccountShard(credit.account), 'credit', [credit])
    return [credit]
  }),
)
