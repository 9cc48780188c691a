/** Tests that a scenario needs the fencing of reads, and not only that of writes. */

import { expect, test } from 'vitest'
import { isCheckViolated } from '../../app/model/protocol/run-types.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'

const lab = readLabFiles(labsFolder, 'clocks-and-ids')

test.each([200, 300, 500])(
  'a read that does not record its token loses a member with a lease of %i ms',
  async (leaseMs) => {
    const listFailures = async (store: string) => {
      const settings = { scenario: 'shorter-pause', seed: 1, knobs: { leaseMs } }
      const spec = { lab, variant: 'pattern', ...settings, code: { 'store.ts': store } }
      const { result } = await supervisor.run(spec).done
      expect(result.error).toBeNull()
      return result.checks.filter(isCheckViolated).map(({ id }) => id)
    }
    const fenced = lab.files['services/store.ts']!
    const unfenced = fenced.replace(
      'update room set token = $1 where token <= $1 returning members',
      'select members from room where token <= $1',
    )
    expect(await listFailures(fenced)).toEqual([])
    expect(await listFailures(unfenced)).toEqual(['no-lost-updates'])
  },
)
