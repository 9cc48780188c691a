/**
 * Verifies that checks accept other implementations of a pattern. For example, a call that loses a
 * race against a timer has timed out even though no signal aborts it.
 */

import path from 'node:path'
import { expect, test } from 'vitest'
import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import type { Edit } from '../../app/model/sdk/orrery.d.ts'
import { applyExerciseEdits } from '../../app/simulation/judging/exercise/apply-edits.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

const racedCharge: readonly Edit[] = [
  {
    file: 'checkout.ts',
    find: "callPayments(order, knob('timeoutMs'))",
    put: `Promise.race([
      callPayments(order, 60_000),
      new Promise<never>((_, reject) =>
        setTimeout(() => reject(new PaymentsError('timed out')), knob('timeoutMs')),
      ),
    ])`,
  },
]

const racedReservation: readonly Edit[] = [
  {
    file: 'shop.ts',
    find: "callInventory(order, AbortSignal.timeout(knob('timeoutMs')))",
    put: `Promise.race([
      callInventory(order, new AbortController().signal),
      sleep(knob('timeoutMs')).then(() => Promise.reject(new TimedOut('timed out'))),
    ])`,
  },
  {
    file: 'shop.ts',
    find: 'interface Order {',
    put: "class TimedOut extends Error { name = 'TimeoutError' }\n\ninterface Order {",
  },
]

test.each([
  ['circuit-breaker', 'raced against a timer', racedCharge],
  ['retry', 'raced against a timer', racedReservation],
])(
  '%s, %s: every check passes on 20 seeds of every scenario',
  async (id, _, edits) => {
    const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), id)
    const code = applyExerciseEdits(resolveVariantFiles(lab.files, 'pattern')!, edits)
    const { lab: description } = await supervisor.describe(lab)
    const failures: unknown[] = []
    for (const { id: scenario, seed } of description!.scenarios) {
      const base = { lab, variant: 'pattern', scenario, seed, knobs: {}, code }
      const { result } = await supervisor.sweep({ base, mode: 'seeds', seeds: 20 }).done
      const { violations, unfinished, first, error } = result
      if (violations > 0 || unfinished || error) failures.push([scenario, first, unfinished, error])
    }
    expect(failures).toEqual([])
  },
  120_000,
)
