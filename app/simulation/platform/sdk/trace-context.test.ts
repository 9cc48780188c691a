import { expect, test } from 'vitest'
import {
  runTestSimulation,
  singleBurstLoad,
  type TestRunResult,
} from '../../../../tests/engine/harness.ts'
import { formatTraceparent } from '../../../model/trace/traceparent.ts'

/** Returns the request ID of each event of the given kind. */
const getRequestIds = ({ trace }: TestRunResult, kind: string) =>
  Array.from({ length: trace.count }, (_, i) => i + 1)
    .filter((row) => trace.kindName(row) === kind)
    .map((row) => trace.request(row))

test('attributes work that a timer resumes to the request that stored the context', async () => {
  const stored: (string | null)[] = []
  const ran = await runTestSimulation({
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
    loads: [singleBurstLoad('shop', 'buy', { startMs: 1 })],
    endMs: 30,
  })
  const [request] = getRequestIds(ran, 'ack')
  expect(request).toBeGreaterThan(0)
  // The relay's log line after `resumeTrace` does not belong to the request.
  for (const kind of ['rejoin', 'publish', 'accept', 'deliver', 'ack'])
    expect([kind, getRequestIds(ran, kind)]).toEqual([kind, [request]])
  expect(ran.logged).toEqual(['10 mailed', '10 sent'])
})

test('runs the body when the context is missing or invalid', async () => {
  const ran = await runTestSimulation({
    services: {
      shop: ({ resumeTrace, traceContext, log }) => {
        const others = [
          null,
          undefined,
          '',
          'order-7',
          formatTraceparent({ request: 9_999, row: 1 }),
        ]
        for (const other of others) log(resumeTrace(other, () => 1))
        log(traceContext())
        resumeTrace(null, 'work' as never)
      },
    },
  })
  expect(ran.logged).toEqual(['0 1', '0 1', '0 1', '0 1', '0 1', '0 null'])
  expect(getRequestIds(ran, 'rejoin')).toEqual([])
  expect(ran.sim.problem?.message).toBe(
    "TypeError: resumeTrace(): body must be a function, but received 'work'.",
  )
})
