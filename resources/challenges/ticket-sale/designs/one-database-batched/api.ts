import { handle } from 'orrery'
import { buyInBatches } from './lib/buy-in-batches.ts'
import { confirm, hold } from './lib/holds.ts'
import { getAdmission, join } from './lib/room-in-database.ts'

handle('buy', buyInBatches)
handle('join', join)
handle('admission', getAdmission)
handle('confirm', confirm)

handle('hold', async (request) => {
  const { status } = await getAdmission(request)
  return status === 'admitted' ? hold(request) : { held: false }
})
