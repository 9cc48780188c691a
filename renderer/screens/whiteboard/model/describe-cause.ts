/** Words the measured cause of an overload. */
import type { DesignResult } from '../../../../app/contract/challenges.ts'
import type { TableRead } from '../../../../app/model/protocol/run-types.ts'
import { t } from '../../../base/i18n/translate.ts'
import { isOverload } from './classify-failure.ts'
import { formatMachineName } from './describe-parts.ts'
import type { Design } from './design.ts'
import { labelStep } from './label-step.ts'

export function describeCause(result: DesignResult, design?: Design | null): string | undefined {
  const { machine = '', costliest } = result.measurements?.exhausted ?? {}
  if (!costliest || !isOverload(result)) return undefined
  const { share, rows } = costliest
  const step = labelStep(design, costliest.name)
  const load = t('board.costliest', { step, share, name: formatMachineName(machine) })
  return rows?.isScan ? `${load} ${describeRows(rows)}` : load
}

export function describeRows({ table, examined, returned }: TableRead): string {
  return t('board.examinedRows', { table, examined, returned })
}

/** Replaces the first hints of a stage with hints about the cause of its last failure. */
export function adaptHints(hints: readonly string[], result?: DesignResult): readonly string[] {
  const cause = result && describeCause(result)
  if (!cause) return hints
  const { resource, costliest } = result.measurements!.exhausted!
  const { name: step, rows } = costliest!
  if (!rows?.isScan) return hints.with(0, `${cause} ${t('board.hintCostliest', { resource })}`)
  const { table } = rows
  return [t('board.hintScan', { step, table }), t('board.hintIndex', { table }), ...hints.slice(2)]
}
