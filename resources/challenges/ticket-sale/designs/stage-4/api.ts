import { handle } from 'orrery'
import { shardRouter } from './blocks/shard-router.ts'
import { getAdmission, join } from './lib/waiting-room.ts'

const sales = shardRouter('sales', 3)

for (const method of ['open', 'buy', 'ticket', 'sales', 'confirm']) {
  handle(method, (request) => sales(request.show, method, request))
}

// The crowd reaches only the cache.
handle('join', join)
handle('admission', getAdmission)

handle('hold', async (request) => {
  const { status } = await getAdmission(request)
  if (status !== 'admitted') return { held: false }
  return sales(request.show, 'hold', request)
})
