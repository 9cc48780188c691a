/** The `race` command runs the sessions of a SQL file in every order. */

import { statSync } from 'node:fs'
import { searchOrders } from '../../../app/judge/plan-orders.ts'
import { orderLimits } from '../../../app/model/protocol/order-types.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import { readLimitedText } from '../args/read-text-argument.ts'
import { UsageError } from '../args/usage-error.ts'
import { addOrderSentences, formatOrderReport } from '../output/order-report.ts'
import { groupDigits } from '../output/table.ts'
import { reportVerdict } from '../output/violation-exit-code.ts'
import type { CliCommandContext } from '../resolve-run-arguments.ts'

type RaceRequest = Extract<CliRequest, { command: 'race' }>

/** Returns the exit code, which is 1 for a mistake in the file. */
export async function executeRaceCommand(
  context: CliCommandContext,
  { file, maxOrders, json, failOnViolation }: RaceRequest,
): Promise<number> {
  const { terminal } = context
  if (!statSync(file, { throwIfNoEntry: false })?.isFile())
    throw new UsageError(`There is no file ${file}. Use race FILE.sql.`)
  const text = readLimitedText(file, orderLimits.fileCharacters)
  let orders = 0
  const job = searchOrders(context.supervisor, { text, maxOrders }, (progress) => {
    orders = progress.orders
  })
  context.setActiveJob({ id: 0, ...job })
  const formatProgress = () => `Trying orders … ${groupDigits(orders)}. Press Ctrl-C to stop.`
  const endProgress = terminal.progress(formatProgress, 'never')
  const report = await job.done.finally(endProgress)
  const { sessions, levels, error } = report
  const [first] = error === null ? levels : []
  if (json) {
    const decided = { verdict: first?.verdict ?? null, level: first?.level ?? null }
    const described = levels.map(addOrderSentences)
    await terminal.print(JSON.stringify({ ...decided, sessions, levels: described, error }))
  }
  if (first === undefined) {
    const { line, message } = error!
    terminal.printError(terminal.style('red', `${file}${line ? `:${line}` : ''}: ${message}`))
    return 1
  }
  if (!json) await terminal.print(...formatOrderReport(terminal, report))
  if (!failOnViolation) return 0
  const place = first.level === 'mixed' ? '' : ` at ${first.level}`
  return reportVerdict(terminal, {
    violations: first.verdict === 'failed' ? [`The sessions have a race${place}.`] : [],
    gaps: first.verdict === 'inconclusive' ? ['The search did not try every order.'] : [],
  })
}
