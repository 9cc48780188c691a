// @module-tag real-time
/**
 * The likeliest mistakes in each exercise with starters fail for their own reasons. One failed run
 * decides a verdict, so each mistake gets only the run of the exercise's plan that is meant for it.
 */

import { describe, test } from 'vitest'
import type { ProgramTrial } from '../../app/model/protocol/program-types.ts'
import { createExerciseJudge } from '../../workers/cli/program/grade-program.ts'
import type { CliCommandContext } from '../../workers/cli/resolve-run-arguments.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { requiresPosix } from '../support/prerequisites.ts'
import { labsFolder } from '../support/test-scope.ts'
import {
  exercises,
  programSupervisor,
  programsFolder,
  type Service,
  skipIfBusy,
} from './run-program.ts'

/** The terminal receives only notices about credentials, which these programs do not send. */
const commandContext = {
  supervisor: programSupervisor,
  folder: labsFolder,
  setActiveJob() {},
} as unknown as CliCommandContext

/** Returns a text such as `quiet, start, crash before commit 1`. */
function describeTrial({ scenario, faults }: ProgramTrial): string {
  const kinds = faults.map((fault) =>
    fault.kind === 'crash' && 'point' in fault.when
      ? `crash ${fault.when.side} ${fault.when.point} ${fault.when.nth}`
      : fault.kind,
  )
  return [scenario, ...kinds].join(', ')
}

const mistakes: [service: Service, design: string, trial: string, because: RegExp][] = [
  ['order', 'dual-write', 'crash-between', /0 events were published/],
  ['order', 'two-commits', 'crash-between, crash after commit 1', /0 events were published/],
  ['order', 'no-confirm', 'bad-order, delay, crash', /0 events were published/],
  ['order', 'delete-first', 'crash-between', /0 events were published/],
  ['order', 'never-delete', 'crash-between', /was published \d+ times/],
  ['order', 'random-id', 'crash-after-publish', /has 2 shipments/],
  ['order', 'wrong-key', 'crash-between', /has 0 shipments/],

  ['account', 'look-up', 'concurrent-duplicates, overlap', /credited twice/],
  ['account', 'local-lock', 'concurrent-duplicates, start, overlap', /credited twice/],
  ['account', 'autocommit', 'three-top-ups, crash after commit 1', /top-up is missing/],
  ['account', 'respond-first', 'three-top-ups, crash before commit 1', /top-up is missing/],
  ['account', 'read-then-write', 'two-at-once, start, overlap', /top-up is missing/],
  ['account', 'any-amount', 'reused-key, start, overlap', /expected a 4xx status/],

  ['ledger', 'look-up', 'quiet, start, duplicate, duplicate, overlap', /has [2-9] ballots/],
  ['ledger', 'local-lock', 'quiet, start, duplicate, duplicate, overlap', /has [2-9] ballots/],
  ['ledger', 'in-memory', 'crashes', /has [2-9] ballots/],
  ['ledger', 'autocommit', 'lost-answers, crash after commit 1', /It was acknowledged/],
  ['ledger', 'ack-first', 'lost-answers, crash before commit 1', /It was acknowledged/],
  ['ledger', 'ignore-copies', 'lost-answers', /never acknowledged/],
  ['ledger', 'nothing', 'lost-answers', /never acknowledged/],

  ['fulfilment', 'no-key', 'carrier-outage', /created \d+ labels/],
  ['fulfilment', 'random-key', 'carrier-outage', /created \d+ labels/],
  ['fulfilment', 'no-look-up', 'poison, crash before ack 3', /was already shipped/],
  ['fulfilment', 'mark-first', 'carrier-outage', /has no parcel/],
  ['fulfilment', 'ack-on-error', 'carrier-outage', /has no parcel/],
  ['fulfilment', 'ack-before-insert', 'carrier-outage, crash before commit 2', /has no parcel/],
  ['fulfilment', 'reject-all', 'carrier-outage', /dead-lettered/],

  ['billing', 'no-tombstone', 'late-command', /payment is authorized/],
  ['billing', 'in-memory', 'late-command, crash', /payment is authorized/],
  [
    'billing',
    'release-looks-up',
    'repeated-requests, delay, delay, delay, delay, overlap',
    /payment is authorized/,
  ],
  [
    'billing',
    'authorize-looks-up',
    'repeated-requests, delay, delay, delay, overlap',
    /USD available/,
  ],
  [
    'billing',
    'local-lock',
    'repeated-requests, start, delay, delay, overlap, delay, delay',
    /payment is authorized/,
  ],
  ['billing', 'lost-update', 'repeated-requests, pause, overlap', /USD available/],
]

describe.runIf(requiresPosix())('a program', { timeout: 300_000, tags: ['slow'] }, () => {
  test.concurrent.for(mistakes)(
    'fails as %s with the design %s in the run %s',
    async ([service, design, description, because], context) => {
      const { expect } = context
      const [id, exerciseId] = exercises[service]
      const lab = readLabFiles(labsFolder, id)
      const described = (await programSupervisor.describe(lab)).lab!
      const exercise = described.exercises.find(({ id }) => id === exerciseId)!
      const command = `'${process.execPath}' ${service}.mjs ${design}`
      const program = { service, command, folder: programsFolder }
      const judge = await createExerciseJudge(commandContext, { lab, exercise }, program)
      const descriptions = judge.plan.trials.map(describeTrial)
      expect(descriptions).toContain(description)
      const trial = judge.plan.trials[descriptions.lastIndexOf(description)]!
      await judge.runReference(trial)
      const { verdict, ended } = await judge.runTrial(trial).done
      skipIfBusy(context, verdict)
      expect(verdict).toMatchObject({
        result: 'failed',
        failure: { because: expect.stringMatching(because) },
      })
      const repeated = await programSupervisor.run(ended!.spec).done
      expect(repeated.result.fingerprint).toBe(ended!.done.result.fingerprint)
    },
  )
})
