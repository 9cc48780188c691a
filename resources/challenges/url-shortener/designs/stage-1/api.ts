import { handle } from 'orrery'
import { createLink, disableLink, findUrl } from './lib/links.ts'

handle('shorten', async ({ key, url }) => ({ code: await createLink(key, url) }))

handle('resolve', async ({ code }) => ({ url: await findUrl(code) }))

handle('disable', async ({ code }) => {
  await disableLink(code)
  return {}
})
