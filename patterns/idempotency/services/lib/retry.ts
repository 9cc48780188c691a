import { setTimeout as sleep } from 'node:timers/promises'
import type { ContentfulStatusCode } from 'hono/utils/http-status'
import { knob, metric } from 'orrery'

// After a timeout, a broken connection, or a 5xx status, the
// caller cannot tell whether the request took effect. Any other
// response is final.
export async function retry(send: () => Promise<Response>) {
  for (let attempt = 1; ; attempt++) {
    try {
      const response = await send()
      const status = response.status as ContentfulStatusCode
      const text = await response.text()
      if (status < 500) return { status, body: JSON.parse(text) }
    } catch (error) {
      console.warn(`Attempt ${attempt} failed: ${error}`)
    }
    if (attempt >= knob('attempts')) break
    await sleep(Math.min(500, 25 * 2 ** attempt) * (1 + Math.random()))
    metric.count('retries')
  }
  return { status: 504 as const, body: { error: 'The outcome is unknown.' } }
}
