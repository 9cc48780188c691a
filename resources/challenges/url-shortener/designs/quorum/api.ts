import { handle } from 'orrery'
import { cache } from './blocks/cache.ts'
import { hash } from './blocks/hash.ts'
import { quorum } from './blocks/quorum.ts'

// Two of the three stores have each confirmed write, so any two
// that respond include one that has it.
handle('shorten', async ({ key, url }) => {
  for (let salt = 0; ; salt++) {
    const code = hash(`${salt}:${key}`)
    const owners = await quorum<string>('store', 'put', { code, key, url }, 'all')
    if (owners.every((owner) => owner === key)) return { code }
  }
})

async function readRows(code: string) {
  const answers = await quorum<{ url: string | null } | null>('store', 'get', { code }, 'majority')
  return answers.filter((row) => row !== null)
}

const links = cache(60, 2900, async (code) => {
  const rows = await readRows(code)
  // A row without a URL is a tombstone, which takes precedence.
  return rows.length === 0 || rows.some(({ url }) => url === null) ? null : rows[0]!.url
})

handle('resolve', async ({ code }) => ({ url: await links.get(code) }))

handle('disable', async ({ code }) => {
  // A tombstone for an unknown code would disable a future link.
  if ((await readRows(code)).length > 0) await quorum('store', 'disable', { code }, 'all')
  return {}
})
