import { expect, test } from 'vitest'
import { computeCriticalPath } from '../../app/model/trace/critical-path.ts'
import { IndexedTrace } from '../../app/model/trace/indexes/indexed-trace.ts'
import { buildRequestSpans } from '../../app/model/trace/spans.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'

test.each([
  ['await Promise.race([work(5), sleep(50)])', ['work']],
  ['await Promise.race([work(50), sleep(5)])', ['sleep']],
  ['await sleep(5); void work(50)', ['sleep']],
  ['await sleep(5); await work(5)', ['sleep', 'work']],
])('the critical path of `%s` contains only what delays the response', async (body, expected) => {
  const code = `import { handle, log, sleep, work } from 'orrery'
handle('go', async () => { log('go'); ${body} })`
  const { trace, logs } = await runProgram(supervisor, createProgramSpec({ 'app.ts': code }))
  const indexes = new IndexedTrace(trace)
  indexes.indexRows(() => false)
  const { spans } = buildRequestSpans(trace, indexes.handlers, indexes.outages, logs[0]!.request)
  const path = computeCriticalPath(trace, spans)
  const inner = spans.filter((span) => span.depth > 1 && path.has(span))
  expect(inner.map(({ kind }) => kind)).toEqual(expected)
})
