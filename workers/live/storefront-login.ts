/** Signs the storefront's customer in, because the shop has no login service. */
import { createHmac } from 'node:crypto'
import { liveLimits } from '../../app/model/protocol/live-types.ts'

/** Returns JSON with a token that outlasts the run. */
export function createStorefrontLogin(secret: string): string {
  const exp = Math.floor((Date.now() + 2 * liveLimits.durationMs) / 1_000)
  const text = [
    { alg: 'HS256', typ: 'JWT' },
    { sub: 'c-9', aud: 'shop', exp },
  ]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.')
  const signature = createHmac('sha256', secret).update(text).digest('base64url')
  return JSON.stringify({ token: `${text}.${signature}` })
}
