import { call, handle } from 'orrery'
import { recordClick } from './lib/click-log.ts'
import { createLink, disableLink } from './lib/links.ts'
import { resolveLink } from './lib/redirects.ts'

handle('shorten', async ({ key, url }) => ({ code: await createLink(key, url) }))

handle('resolve', async ({ code }) => {
  const url = await resolveLink(code)
  if (url !== null) await recordClick(code)
  return { url }
})

handle('disable', async ({ code }) => {
  await disableLink(code)
  return {}
})

handle('clicks', ({ code }) => call('counter', 'clicks', { code }, { timeoutMs: 800 }))
