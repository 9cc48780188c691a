import { expect, test } from 'vitest'
import { buildAnswerCode } from '../../app/simulation/judging/exercise/exercise-files.ts'
import { writeStartingCode } from '../../workers/cli/write-starting-code.ts'
import { withLabSession } from '../labs/verification/lab-session.ts'
import { runCommand } from '../support/run-command.ts'
import { createTestFolder } from '../support/temporary-files.ts'

test.each([
  [
    'load-balancer',
    'try-another',
    'return await send',
    'return send',
    /Warnings balancer.ts:\d+: .*Write `return await`/,
  ],
  [
    'idempotency',
    'store-key-atomically',
    'await credit(',
    'credit(',
    /Warnings account.ts:\d+: .*`result` is a promise/,
  ],
  [
    'response-time',
    'read-percentiles',
    'sort(([a], [b]) => a - b)',
    'sort()',
    /compares values as text/,
  ],
  [
    'response-time',
    'time-the-wait',
    '- arrivedMs',
    "- arrivedMs + processingMs; console.log('took', responseMs)",
    /counts some time twice.*Output.*gateway.ts:\d+ took \d/,
  ],
  [
    'response-time',
    'time-the-wait',
    'const arrivedMs',
    'arrivedMs',
    /time-the-wait gateway.ts:\d+: ReferenceError.*const arrivedMs = …/,
  ],
  [
    'response-time',
    'time-the-wait',
    'const arrivedMs',
    'long arrivedMs',
    /looks like Java.*const arrivedMs = …/,
  ],
  [
    'indexing',
    'index-the-day',
    'sales (day)',
    'sale (day)',
    /migration at sales.ts:\d+ failed: relation "sale"/,
  ],
  [
    'sidecar',
    'sooner',
    'every(200, poll)',
    'every(200, poll())',
    /Pass the function without calling it/,
  ],
])('%s, %s: explains `%s` replaced with `%s`', (labId, id, find, put, message) =>
  withLabSession(labId, async ({ lab, description, solutions }) => {
    const exercise = description.exercises.find((candidate) => candidate.id === id)!
    const { edits } = solutions.find((solution) => solution.exercise === id)!
    const folder = createTestFolder('orrery-answer-')
    const mistake = { file: exercise.editable![0]!, find, put }
    writeStartingCode(folder, buildAnswerCode(lab.files, exercise, [...edits, mistake]))
    const { out, error } = await runCommand('exercise', labId, id, '--code', folder)
    expect((out + error).replace(/\s+/g, ' ')).toMatch(message)
  }),
)
