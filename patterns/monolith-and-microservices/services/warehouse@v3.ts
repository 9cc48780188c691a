import { handle } from 'orrery'
import type { Order } from './lib/types.ts'
import { carrier, openStore } from './simulation/backends.ts'

const reservations = openStore()

handle('reserve', ({ id, item }: Order) => reservations.save(id, { item }))

// Version 3 replaces both earlier names with parcelId.
handle('ship', async ({ id }: Order) => {
  const parcelId = await carrier.bookParcel(id)
  return { parcelId }
})
