import { handle } from 'orrery'
import { createLink, disableLink } from './lib/links.ts'
import { resolveLink } from './lib/redirects.ts'

handle('shorten', async ({ key, url }) => ({ code: await createLink(key, url) }))

handle('resolve', async ({ code }) => ({ url: await resolveLink(code) }))

handle('disable', async ({ code }) => {
  await disableLink(code)
  return {}
})
