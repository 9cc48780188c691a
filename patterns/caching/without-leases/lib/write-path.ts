import { callCache } from './cache-client.ts'
import { type PriceChange, type Product, updateCatalog } from './catalog-client.ts'

export async function writePrice(change: PriceChange): Promise<Product> {
  const product = await updateCatalog(change)
  // The next read misses and loads the new price.
  await callCache('delete', { key: change.id })
  return product
}
