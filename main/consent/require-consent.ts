/**
 * The consent check in front of the lab processes. The main process evaluates no code itself, so
 * wrapping the supervisor covers every feature that runs code.
 */

import { listInputCode } from '../../app/analysis/inputs/inspect-inputs.ts'
import { createOrreryError, type OrreryError } from '../../app/contract/errors.ts'
import { formatList } from '../../app/model/lab/name-suggestions.ts'
import type { InputSettings } from '../../app/model/protocol/input-settings.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import type { ConsentManager } from './consent.ts'

const maxNamedFiles = 3

export function createConsentError(files: readonly string[]): OrreryError {
  const others = files.length - maxNamedFiles
  const names = others > 0 ? [...files.slice(0, maxNamedFiles), `${others} more`] : files
  return createOrreryError(
    'consent',
    `The code in ${formatList(names)} came from a replay or an import and has not been approved. ` +
      'Review and approve it first.',
  )
}

export function guardSupervisorWithConsent(
  supervisor: Supervisor,
  consent: ConsentManager,
): Supervisor {
  const check = (spec: Pick<RunSpec, 'lab' | 'code'> & InputSettings): void => {
    const pending = consent.admit(spec.lab, { ...spec.code, ...listInputCode(spec) })
    if (pending.length > 0) throw createConsentError(pending)
  }
  return {
    run: (spec, listener, options) => {
      check(spec)
      return supervisor.run(spec, listener, options)
    },
    keep: (spec, run) => supervisor.keep(spec, run),
    sweep: (spec, listener) => {
      check(spec.base)
      return supervisor.sweep(spec, listener)
    },
    grade: (attempt, listener) => {
      check(attempt)
      return supervisor.grade(attempt, listener)
    },
    execute: (task, listener, role) => {
      check(task)
      return supervisor.execute(task, listener, role)
    },
    // A query repeats its run if the process that held the run is gone.
    query: async (run, spec, question) => {
      check(spec)
      return supervisor.query(run, spec, question)
    },
    // The catalog lists a pending lab with this problem instead of a description.
    describe: async (lab, settings) => {
      const pending = consent.admit(lab)
      if (pending.length === 0) return supervisor.describe(lab, settings)
      const { message } = createConsentError(pending)
      return { type: 'described', run: 0, lab: null, error: { code: 'lab', message } }
    },
    prepare: (spec, role) => {
      check(spec)
      return supervisor.prepare(spec, role)
    },
    prepareGrading: (solution) => {
      check(solution)
      supervisor.prepareGrading(solution)
    },
    close: () => supervisor.close(),
  }
}
