/** Replaces the atomic claim of some reference solutions with a check that precedes the insert. */

import { expect, test } from 'vitest'
import type { Exercise } from '../../app/model/sdk/orrery.d.ts'
import { buildAnswerCode } from '../../app/simulation/judging/exercise/exercise-files.ts'
import { resolveExerciseEdits } from '../../app/simulation/judging/exercise/exercise-folder.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'

/** The path consists of the lab, the exercise, its variant, and the file. */
type Mistake = readonly [name: string, path: string, ...edits: (readonly [string, string])[]]

const charges = 'message-queue/charge-once/pattern/billing.ts'
const dropChargeKey = ['order_id text primary key', 'order_id text not null'] as const
const findCharge =
  "if ((await pool.query('select from charges where order_id = $1', [order.id])).rowCount) return"

const mistakes: readonly Mistake[] = [
  [
    'two statements',
    charges,
    dropChargeKey,
    ['on conflict (order_id) do nothing', ''],
    ['  await pool.query(\n', `${findCharge}\nawait pool.query(\n`],
  ],
  [
    'one statement',
    charges,
    dropChargeKey,
    [
      'values ($1, $2)\n     on conflict (order_id) do nothing',
      'select $1, $2 where not exists (select from charges where order_id = $1)',
    ],
  ],
  [
    'a transaction',
    'delivery-semantics/count-votes-once/no-dedup/ledger.ts',
    [
      'const inserted =',
      "const seen = await client.query('select from processed where message_id = $1', [messageId])\n",
    ],
    ['inserted.rowCount === 0', 'seen.rowCount > 0'],
  ],
  [
    'a transaction',
    'idempotency/store-key-atomically/key-apart/account.ts',
    [
      'const claim =',
      "const seen = await client.query('select from idempotency_keys where account = $1 and key = $2', [account, key])\n",
    ],
    ['claim.rowCount === 0', 'seen.rowCount > 0'],
  ],
  [
    'a transaction',
    'publish-subscribe/points/pattern/loyalty.ts',
    [
      'const inserted =',
      "const seen = await client.query('select from purchases where order_id = $1', [id])\n",
    ],
    ['inserted.rowCount === 0', 'seen.rowCount > 0'],
  ],
]

for (const [name, path, ...edits] of mistakes) {
  const [labId, id, variant, file] = path.split('/') as [string, string, string, string]
  test(`${labId}/${id} rejects a check and an insert in ${name}`, {
    timeout: 300_000,
  }, async () => {
    const lab = readLabFiles(labsFolder, labId)
    const { start, solution } = resolveExerciseEdits(lab.files, {
      id,
      editable: [file],
    } as unknown as Exercise)
    const changes = edits.map(([find, put]) => ({ file, find, put }))
    const code = buildAnswerCode(lab.files, { id, variant, ...(start && { start }) }, [
      ...solution,
      ...changes,
    ])
    const { verdict } = await supervisor.grade({ lab, exercise: id, code }).done
    expect(verdict).toMatchObject({ solved: false, error: null, failed: { problem: null } })
    // A commit takes time, so the requests overlap without a race test.
    expect(verdict.failed!.faults.map(({ kind }) => kind)).not.toContain('overlap')
  })
}
