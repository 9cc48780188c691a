import { cache } from '../blocks/cache.ts'
import { listProducts } from './catalog.ts'

// A page may be 5 s old, so expiry is enough, and a new price
// needs no invalidation.
const pages = cache(40, 4000, listProducts)

export const browse = ({ brand }: { brand: string }) => pages.get(brand)
