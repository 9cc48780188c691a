/** Verifies that the `lab.ts` code that the app generates for any fault evaluates to that fault. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { faultListEntrySchema } from '../../app/model/protocol/input-schemas.ts'
import type { FaultKind } from '../../app/model/sdk/fault-kinds.ts'
import { heldSteps } from '../../app/model/sdk/fault-kinds.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { labDefinitionBuilders } from '../../app/simulation/definition/lab-builders.ts'
import {
  formatFaultAsCode,
  formatFaultListAsCode,
} from '../../renderer/workspace/run-settings/format-fault-as-code.ts'

const name = fc.oneof(
  fc.constantFrom('order', 'server#2', '*', 'broker', "o'brien", 'a\\b', 'a"b', 'a\nb', '$x'),
  fc.string({ minLength: 1, maxLength: 20, unit: 'binary' }),
)
const ms = fc.oneof(fc.nat(100_000), fc.double({ min: 0, max: 1e9, noNaN: true }))
const nth = fc.integer({ min: 1, max: 1_000_000 })
const side = fc.constantFrom('before' as const, 'after' as const)
const way = { from: name, to: name, nth }
const span = { fromMs: ms, untilMs: ms }
const when = fc.oneof(
  fc.record({ atMs: ms }),
  fc.record({ event: nth }),
  fc.record({ side, point: name, nth }),
  fc.record({ side, call: nth }),
)
const kind = <K extends FaultKind>(value: K) => fc.constant(value)
const byKind: Record<FaultKind, fc.Arbitrary<Fault>> = {
  crash: fc.record(
    { kind: kind('crash'), target: name, when, restartAfterMs: ms, losesDisk: fc.boolean() },
    { requiredKeys: ['kind', 'target', 'when'] },
  ) as fc.Arbitrary<Fault>,
  restart: fc.record({ kind: kind('restart'), target: name, atMs: ms }),
  start: fc.record(
    { kind: kind('start'), service: name, atMs: ms, version: name, place: name },
    { requiredKeys: ['kind', 'service', 'atMs'] },
  ) as fc.Arbitrary<Fault>,
  stop: fc.record(
    { kind: kind('stop'), target: name, atMs: ms, drainMs: ms },
    { requiredKeys: ['kind', 'target', 'atMs'] },
  ) as fc.Arbitrary<Fault>,
  pause: fc.record({ kind: kind('pause'), target: name, ...span }),
  slow: fc.record({
    kind: kind('slow'),
    target: name,
    factor: fc.double({ min: 0.01, max: 100, noNaN: true }),
    ...span,
  }),
  skew: fc.record(
    {
      kind: kind('skew'),
      target: name,
      atMs: span.fromMs,
      stepMs: fc.integer(),
      driftPpm: fc.integer(),
    },
    { requiredKeys: ['kind', 'target', 'atMs', 'stepMs'] },
  ) as fc.Arbitrary<Fault>,
  partition: fc.record({ kind: kind('partition'), a: name, b: name, ...span }),
  drop: fc.record({ kind: kind('drop'), ...way }),
  duplicate: fc.record({ kind: kind('duplicate'), ...way }),
  deliver: fc.record({ kind: kind('deliver'), ...way }),
  overlap: fc.record(
    {
      kind: kind('overlap'),
      target: name,
      commitDelayMs: ms,
      commitWindowMs: ms,
      holds: fc.array(fc.record({ table: name, key: name, nth, forMs: ms })),
    },
    { requiredKeys: ['kind', 'target'] },
  ) as fc.Arbitrary<Fault>,
  hold: fc.record(
    {
      kind: kind('hold'),
      step: fc.constantFrom(...heldSteps),
      event: nth,
      forMs: ms,
      endsLoad: name,
      endsLoadAtMs: ms,
    },
    { requiredKeys: ['kind', 'step', 'event', 'forMs'] },
  ) as fc.Arbitrary<Fault>,
  overtake: fc.record(
    { kind: kind('overtake'), to: name, nth, by: fc.integer({ min: 1, max: 50 }), withinMs: ms },
    { requiredKeys: ['kind', 'to', 'nth', 'by'] },
  ) as fc.Arbitrary<Fault>,
  delay: fc.record({ kind: kind('delay'), ...way, byMs: ms }),
}

/** Evaluates the code as `lab.ts` would. */
function evaluateFaults(code: string): Fault[] {
  const names = Object.keys(labDefinitionBuilders)
  const make = new Function(...names, `"use strict"; return { ${code} }.faults`)
  return make(...names.map((builder) => labDefinitionBuilders[builder]))
}
/** Removes differences that do not survive JSON serialization. */
const plain = (fault: Fault) => JSON.parse(JSON.stringify(fault))

for (const [kind, arbitrary] of Object.entries(byKind)) {
  test(`generates code that reproduces every ${kind} fault`, async () => {
    await fc.assert(
      fc.property(arbitrary, (fault) => {
        expect(faultListEntrySchema.safeParse(fault).success).toBe(true)
        expect(evaluateFaults(formatFaultListAsCode([fault]))).toEqual([plain(fault)])
      }),
      { seed: 20260101, numRuns: 300 },
    )
  })
}

test('generates code in the style of the shipped labs', () => {
  const crash = { kind: 'crash', target: 'order' } as const
  const faults: Fault[] = [
    { ...crash, when: { side: 'after', point: 'commit', nth: 2 } },
    { ...crash, when: { side: 'before', point: 'publish', nth: 1 } },
    { ...crash, when: { side: 'before', point: 'publish', nth: 1 }, restartAfterMs: 300 },
    { ...crash, when: { atMs: 4_000 }, restartAfterMs: 5_000 },
    { ...crash, when: { event: 318 } },
    { kind: 'partition', a: 'a', b: 'b', fromMs: 100, untilMs: 200 },
    { kind: 'deliver', from: 'order', to: 'broker', nth: 5 },
  ]
  expect(formatFaultListAsCode(faults)).toMatchInlineSnapshot(`
    "// import { crash, deliver, partition } from 'orrery'
    faults: [
      crash('order').after('commit', 2),
      crash('order').before('publish'),
      crash('order').before('publish', 1, { restartAfterMs: 300 }),
      crash('order').at(4_000, { restartAfterMs: 5_000 }),
      crash('order').afterEvent(318),
      partition('a', 'b').from(100).until(200),
      deliver('order', 'broker', 5),
    ],"
  `)
  expect(formatFaultListAsCode([])).toBe('faults: [],')
  expect(formatFaultAsCode(faults[6]!)).toBe("deliver('order', 'broker', 5)")
})
