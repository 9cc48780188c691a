import { shardRouter } from '../blocks/shard-router.ts'

export const shards = [0, 1, 2, 3]

export const callShard = shardRouter('ledger', shards.length)

/** All accounts of a customer are on the same shard. */
export const getCustomerShard = (customer: number): number => customer % shards.length

export const getAccountShard = (account: number): number =>
  getCustomerShard(Math.floor(account / 10))
