/** Says for what a session waits, in which mode, and who is in its way. */

import { formatList } from '../../../model/lab/name-suggestions.ts'
import type { OrderWait } from '../../../model/protocol/order-types.ts'
import { lockModes } from '../wire/cluster-interface.ts'
import { OrderDatabase } from './order-database.ts'

const rowLockTypes = ['transactionid', 'tuple', 'spectoken']

export function describeWait(database: OrderDatabase, processId: number): OrderWait {
  const lock = database.port.findAwaitedLock(processId)
  if (lock === null) return { holders: [], text: 'Waits for another transaction to end.' }
  const { type, mode, key, relationIds, blockerIds, isQueued } = lock
  const holders = blockerIds.flatMap(
    (id) => database.file.sessions[database.processIds.indexOf(id)]?.name ?? [],
  )
  const who = formatList(holders)
  const [names, modes] = database.observe(`
    select relname from pg_class where oid = any ('{${relationIds}}') and relkind <> 'i' order by 1;
    select pid, mode, granted from pg_locks
    where relation = any ('{${relationIds}}') and locktype = 'relation' and pid = any ('{${blockerIds}}')`)
  const tables = names!.rows.map(([name]) => name).join(' or ')
  // A session can hold several modes, of which the strongest one is in the way.
  const theirs = modes!.rows
    .filter(([, , granted]) => (granted === 't') !== isQueued)
    .map(([, held]) => held!)
    .sort((a, b) => lockModes.indexOf(a) - lockModes.indexOf(b))
    .at(-1)
  let text = `Waits for ${mode} on a lock of the type ${type}, which is held by ${who}.`
  if (rowLockTypes.includes(type)) {
    const subject = type === 'tuple' ? 'the row' : `the transaction of ${who}`
    text = `Waits for a row${tables && ` of ${tables}`} that ${who} has locked or written (${mode} on ${subject}).`
  } else if (type === 'virtualxid')
    text = `Waits for the transaction of ${who} to end (${mode} on it).`
  else if (type === 'advisory')
    text = `Waits for ${mode} on the advisory lock ${key}, which is held by ${who}.`
  else if (type === 'relation') {
    const obstacle = isQueued
      ? `, behind the request of ${who} for ${theirs}`
      : `, on which ${who} ${holders.length > 1 ? 'hold' : 'holds'} ${theirs}`
    text = `Waits for ${mode} on ${tables || 'an index'}${obstacle}.`
  }
  return { type, mode, holders, text }
}
