/**
 * Lists the kinds of fault. Each layer that handles faults has an exhaustive table or `switch`, so
 * after step 1 below, `npm run typecheck` lists the files to change. To add a kind, follow one of
 * the same shape: `stop` acts at a time, `slow` over an interval, and `drop` on one message.
 *
 * 1. Declare it as a member of `Fault` in `orrery.d.ts`, with the SDK function that creates it.
 *    Reuse field names such as `target`, `atMs`, and `fromMs`, because the timeline moves a fault
 *    by changing them.
 * 2. Validate it in `app/model/protocol/input-schemas.ts`, which covers `--fault`, the UI, and
 *    replay files.
 * 3. Apply it in `app/simulation/engine/faults/schedule-faults.ts`, or in `network/link.ts` if it
 *    acts on one message. A scheduled handler must add the fault to `sim.triggeredFaults`, or the
 *    run reports that it was never triggered.
 * 4. Decide in `app/simulation/threads/realm-api.ts` whether it runs in real time. Enter `false` if
 *    it depends on the order of events or changes state that only an instance's thread has.
 * 5. Describe it to the sweeps, the command line, and the UI, in the remaining files that the type
 *    checker reports. Add its strings in English and German.
 * 6. If it records a new kind of event, add that to `app/analysis/story/fault-rows.ts` and
 *    `app/content/lesson/event-selectors.ts`, which the type checker does not report.
 * 7. Test it in `schedule-faults.test.ts`, add a generator to
 *    `tests/integration/fault-code.test.ts`, and run a lab with `--fault`.
 * 8. Update the snapshots that list every kind with `npx vitest run contract.test fault-forms -u`.
 *
 * A run that does not use the new fault must keep its fingerprint. Do not draw from an existing
 * random stream or record an event unless the fault is present.
 */
import type { Fault } from './orrery.d.ts'

export type FaultKind = Fault['kind']

/** The member of {@link Fault} that describes a kind. Kinds with the same fields share a member. */
export type FaultOfKind<Kind extends FaultKind, Member = Fault> = Member extends {
  kind: infer Kinds
}
  ? Kind extends Kinds
    ? Member
    : never
  : never

/**
 * Returns the kinds that are marked `true`, in the order of the table. Unlike a list, the table
 * does not compile until it has an entry for every kind.
 */
export function selectFaultKinds(
  table: Readonly<Record<FaultKind, boolean>>,
): readonly FaultKind[] {
  return (Object.keys(table) as FaultKind[]).filter((kind) => table[kind])
}

/** All fault kinds. Each kind is also the name of the SDK function that creates the fault. */
export const faultKinds = selectFaultKinds({
  crash: true,
  restart: true,
  start: true,
  stop: true,
  pause: true,
  slow: true,
  partition: true,
  drop: true,
  duplicate: true,
  delay: true,
  deliver: true,
  overtake: true,
  overlap: true,
  hold: true,
  skew: true,
} satisfies Record<FaultKind, true>)

export const heldSteps = ['start', 'message', 'result', 'commit', 'row'] as const
