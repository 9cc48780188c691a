import { expect, test } from 'vitest'
import { once, type Ran, run } from '../../../tests/engine/harness.ts'
import { contextText } from '../../trace/traceparent.ts'

/** Rows of a kind with the request each is work for. */
const requestsOf = ({ trace }: Ran, kind: string) =>
  Array.from({ length: trace.count }, (_, i) => i + 1)
    .filter((row) => trace.kindName(row) === kind)
    .map((row) => trace.request(row))

test('context: what a timer takes up again belongs to the request that stored it', async () => {
  const stored: (string | null)[] = []
  const ran = await run({
    services: {
      shop: ({ handle, every, publish, resumeTrace, traceContext, log }) => {
        handle('buy', () => {
          stored.push(traceContext())
        })
        every(10, async () => {
          const context = stored.shift()
          if (context === undefined) return
          log(await resumeTrace(context, () => publish('bought').then(() => 'sent')))
        })
      },
      mail: ({ subscribe, log }) => subscribe('bought', () => log('mailed')),
    },
    loads: [once('shop', 'buy', { startMs: 1 })],
    endMs: 30,
  })
  const [request] = requestsOf(ran, 'ack')
  expect(request).toBeGreaterThan(0)
  // The relay's own line after it is nobody's request again.
  for (const kind of ['rejoin', 'publish', 'accept', 'deliver', 'ack'])
    expect([kind, requestsOf(ran, kind)]).toEqual([kind, [request]])
  expect(ran.logged).toEqual(['10 mailed', '10 sent'])
})

test('context: without one, or with something else, the work is done all the same', async () => {
  const ran = await run({
    services: {
      shop: ({ resumeTrace, traceContext, log }) => {
        const others = [null, undefined, '', 'order-7', contextText({ request: 9_999, row: 1 })]
        for (const other of others) log(resumeTrace(other, () => 1))
        log(traceContext())
        resumeTrace(null, 'work' as never)
      },
    },
  })
  expect(ran.logged).toEqual(['0 1', '0 1', '0 1', '0 1', '0 1', '0 null'])
  expect(requestsOf(ran, 'rejoin')).toEqual([])
  expect(ran.sim.problem?.message).toBe(
    "TypeError: resumeTrace(): body must be a function, but received 'work'.",
  )
})
