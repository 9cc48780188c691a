/** Streams a long text and a short one from a `node:http` server to `fetch`. */
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { timeCommand, writeLab } from './command-line.ts'
import type { Sample } from './suites.ts'

const definition = `import { constant, lab, scenario } from 'orrery'
const load = constant({ to: 'reader', method: 'read', rate: 1, count: 1 })
export default lab({
  services: { reader: {}, files: {} },
  scenarios: { read: scenario({ title: 'Read', about: 'A file.', endMs: 5000, load: [load] }) },
})`

const checks = `import { eventually } from 'orrery'
export default [eventually('The body is read', (run) => {
  if (run.events('log').length === 0) return { because: 'The reader has not finished.' }
})]`

const reader = `import { handle } from 'orrery'
handle('read', async () => {
  const response = await fetch('http://files/text')
  let bytes = 0
  for await (const chunk of response.body!) bytes += chunk.length
  console.log(bytes)
})`

const formatServer = (chunks: number): string => `import { once } from 'node:events'
import { createServer } from 'node:http'
createServer(async (_request, response) => {
  for (let index = 0; index < ${chunks}; index++)
    if (!response.write('x'.repeat(65536))) await once(response, 'drain')
  response.end()
}).listen(80)`

function timeStream(chunks: number): number {
  const folder = writeLab('streams', definition, { reader, files: formatServer(chunks) })
  writeFileSync(path.join(folder, 'checks.ts'), checks)
  return timeCommand('run', folder, '--fail-on-violation')
}

export const measure = (): Sample => ({ 'stream-usual': timeStream(8), stream: timeStream(800) })
