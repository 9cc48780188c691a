/** Formats the verdict on a design. */

import type { Challenge } from '../../../app/design/challenge/challenge-library.ts'
import {
  findFirstViolation,
  formatMeasurement,
  isMarginal,
} from '../../../app/design/challenge/format-requirement.ts'
import { objectiveIds } from '../../../app/design/challenge/list-requirements.ts'
import type {
  DesignVerdict,
  Overload,
  RequirementResult,
} from '../../../app/design/challenge/verdict-types.ts'
import type { DesignFailure } from '../../../app/design/diagnosis/failure-types.ts'
import { listViolations } from '../../../app/design/diagnosis/list-violations.ts'
import { deriveStageVerdict, type VerdictRequirement } from '../../../app/judge/verdict.ts'
import { cliCommandPrefix } from '../program-name.ts'
import { quoteShellArg } from '../shell-quoting.ts'
import { formatRequirement } from './format-verdict.ts'
import { groupDigits, wrapText } from './table.ts'
import type { Terminal } from './terminal.ts'

const maxListedMachines = 3

export function formatDesignVerdict(
  terminal: Terminal,
  { id, spec }: Challenge,
  verdict: DesignVerdict,
  folder: string,
  failure?: DesignFailure,
): string[] {
  const { usage, bottleneck, overload, cause, warnings = [] } = verdict
  const { requirements } = deriveStageVerdict(verdict)
  const indent = (text: string) => wrapText(text, terminal.width - 6).map((line) => `      ${line}`)
  const formatWithValue = (item: RequirementResult & VerdictRequirement): string[] => {
    const value = formatMeasurement(item) + (isMarginal(item) ? ', marginal' : '')
    return formatRequirement(terminal, value ? { ...item, text: `${item.text}: ${value}` } : item)
  }
  const lines = [...new Set(requirements.map(({ trial }) => trial))].flatMap((trial) => {
    const rows = requirements.filter((item) => item.trial === trial).flatMap(formatWithValue)
    const machines = usage.find((item) => item.trial === trial)?.machines
    if (trial === null || machines === undefined) return rows
    const busiest = machines
      .slice(0, maxListedMachines)
      .map(({ name, utilization }) => `${name} ${Math.round(utilization * 100)}%`)
    const title = `${terminal.style('bold', spec.trials[trial]!.title)} (${trial})`
    return ['', title, ...rows, terminal.style('dim', `    Utilization: ${busiest.join(', ')}`), '']
  })
  const violations = listViolations({ requirements, failure })
  const { name: first, lab, moment, reason } = findFirstViolation(violations) ?? {}
  const isRestated = reason !== undefined && requirements.every((item) => item.reason !== reason)
  const slow = overload && requirements.find((item) => item.lab && objectiveIds.includes(item.id))
  const remedy = slow?.lab ?? lab
  const command = `${cliCommandPrefix} challenge run ${id} ${quoteShellArg(folder)}`
  return [
    ...lines.filter((line, i) => line !== '' || lines[i - 1] !== ''),
    ...warnings.flatMap(({ file, line, message }) => [
      terminal.style('yellow', `Warning at ${file}:${line}`),
      ...indent(message),
    ]),
    ...(first === undefined ? [] : [`First requirement that failed: ${first}`]),
    ...(isRestated ? wrapText(reason, terminal.width) : []),
    ...(bottleneck === null ? [] : [`Bottleneck: ${bottleneck}`]),
    ...(overload === undefined ? [] : formatOverload(overload)),
    ...(cause === undefined ? [] : wrapText(cause, terminal.width)),
    ...(remedy === undefined ? [] : [`Lab that teaches the remedy: ${remedy}`]),
    ...(moment === undefined
      ? []
      : [
          `See event ${groupDigits(moment.event)} in: ${command} --trial ${moment.scenario} --seed ${moment.seed}`,
        ]),
  ]
}

function formatOverload({ atMs, consumers }: Overload): string[] {
  return [
    `  Its queue began to grow at ${(atMs / 1000).toFixed(2)} s. Its time went to:`,
    ...consumers.flatMap(({ label, handler = 'background', count, share, file, line, rows }) => {
      const place = file === undefined ? '' : `, ${file}:${line}`
      const amount = `${Math.round(share * 100)}%`.padStart(6)
      const text = `${amount}  ${label} (${groupDigits(count)} times, ${handler}${place})`
      if (rows === undefined) return text
      const [examined, returned] = [rows.examined, rows.returned].map(groupDigits)
      return [
        text,
        `        Rows per execution: ${examined} examined in ${rows.table}, ${returned} in the result`,
      ]
    }),
  ]
}
