/** Either of two simultaneous requests with one key and different amounts can claim that key. */

import { expect, test } from 'vitest'
import { isCheckViolated } from '../../app/model/protocol/run-types.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'

const { id, files } = readLabFiles(labsFolder, 'idempotency')
const file = 'services/account.ts'
/** A larger amount waits less, so it claims the key although it was sent second. */
const delay = 'await new Promise((resolve) => setTimeout(resolve, Math.max(0, 200 - amount) / 4))'
const reordered = files[file]!.replace('const response = await', `${delay}\n$&`)

test.for([
  ['rejects', reordered, []],
  [
    'confirms',
    reordered.replace('rows[0].amount !== amount', 'false'),
    ['invalid-requests-are-rejected'],
  ],
] as const)('a service that %s the request that lost', async ([, code, expected]) => {
  const lab = { id, files: { ...files, [file]: code } }
  const spec = { lab, variant: 'pattern', scenario: 'reused-key', seed: 1, knobs: {} }
  const { result } = await supervisor.run(spec).done
  expect(result.checks.filter(isCheckViolated).map(({ id }) => id)).toEqual(expected)
})
