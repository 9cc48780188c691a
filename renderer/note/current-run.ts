/** The run on the stage, as a note reads its numbers and its instants from it. */
import { useMemo } from 'react'
import type { Params } from '../../app/contract/api.ts'
import type { RunName } from '../../app/note/link-syntax.ts'
import { type Instant, type Place, placeOf, type Traced } from '../../app/note/resolve-instant.ts'
import type { Askable } from '../../app/note/resolve-number.ts'
import { type MeantRun, meantRun } from '../../app/note/resolve-run.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import type { RunResult } from '../../app/protocol/run.ts'
import type { RunState } from '../current-run/run-state.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { client } from '../store/client.ts'
import { labStore } from '../store/lab.ts'
import { runParams, signatureOf } from '../store/settings.ts'
import { mine, originOf } from '../store/variant-files.ts'

/** A finished run that can be asked, and what it was made with. */
export interface StageRun extends Askable, Traced {
  readonly result: RunResult
  readonly spec: Params<'startRun'>
  /** The shipped variant that it ran, or from which its code was begun. */
  readonly origin: string
}

/** The run that a note names there; null where none is named, or none that the lab has. */
export function useMeantRun(name: RunName | null, lab: LabDescription | null): MeantRun | null {
  return useMemo(() => {
    const run = name && lab && meantRun(name, lab)
    return typeof run === 'object' ? run : null
  }, [name, lab])
}

/** The run on the stage, if it is finished and the one meant, or a variation of it. */
export function useStageRun(meant: MeantRun | null, lab: string): StageRun | null {
  return useRun((state) => meant && stageRun(state, meant, lab))
}

/** See {@link useStageRun}. */
export function stageRun(state: RunState, meant: MeantRun, lab: string): StageRun | null {
  const run = finishedRun(state)
  return run && run.spec.lab === lab && isVariationOf(run, meant) ? run : null
}

/** Where an instant is in that run; found once. */
export function placeIn(run: StageRun, instant: Instant, lab: LabDescription): Place {
  const places = found.get(run) ?? new Map<Instant, Place>()
  found.set(run, places)
  const place = places.get(instant) ?? placeOf(instant, lab, run)
  places.set(instant, place)
  return place
}
const found = new WeakMap<StageRun, Map<Instant, Place>>()

/** In what a run differs from the one meant: `your code`, `your settings`, `seed 7`. */
export function differenceOf({ spec }: StageRun, meant: MeantRun): string {
  if (spec.variant === mine || spec.code !== undefined) return t('note.yourCode')
  return spec.seed === meant.seed ? t('note.yourSettings') : t('note.seed', { seed: spec.seed })
}

/** Whether a run was made with everything the note speaks of: shipped code, knobs, faults, seed. */
export function isAsMeant({ spec }: StageRun, meant: MeantRun): boolean {
  const settings = { ...meant, faults: [], withoutScenarioFaults: false }
  return signatureOf(spec) === signatureOf(runParams(spec.lab, meant.variant, {}, settings))
}

/** Seed, code, faults and knobs may differ, but for the knobs that the note names. */
function isVariationOf({ spec, result, origin }: StageRun, meant: MeantRun): boolean {
  const named = Object.entries(meant.knobs)
  return (
    spec.scenario === meant.scenario &&
    origin === meant.variant &&
    named.every(([knob, value]) => result.knobs[knob] === value)
  )
}

/** One for each result, so that nothing is asked twice of a run that is looked at again. */
const known = new WeakMap<RunResult, StageRun>()

/** The simulated run on the stage, if it is finished. */
export function finishedRun(state: RunState): StageRun | null {
  const { phase, run, spec, reader } = state
  // A text knows how a run ends, also while that is covered.
  const { result } = state.cover?.run ?? state
  // A note speaks of simulated time.
  if (phase !== 'done' || run === null || !spec || !result || spec.host === 'threads') return null
  const seen = known.get(result)
  if (seen !== undefined) return seen
  const { contents } = labStore.get()
  const isOwn = spec.variant === mine && contents !== null
  const origin = isOwn ? originOf(contents, spec.code ?? {}) : spec.variant
  const made = { spec, result, origin, trace: reader, ask: asking(run) }
  known.set(result, made)
  return made
}

function asking(run: number): Askable['ask'] {
  const answers = new Map<string, ReturnType<Askable['ask']>>()
  return (sql) => {
    const answer = answers.get(sql) ?? client().queryTables({ run, service: null, at: null, sql })
    answers.set(sql, answer)
    return answer
  }
}
