/**
 * Decides which statements of an outside program are crash points. Drivers add queries of their
 * own, and they differ in when they send COMMIT, so only statements that change rows count. A
 * fault such as "after the third commit" then means the same for every driver.
 */

import { ScheduledActionCode } from '../../engine/scheduler/event-action-codes.ts'
import type { Simulation } from '../../engine/simulation.ts'
import type { CrashPointSelector } from '../../platform/modules/pg/driver-session.ts'
import { tokenizeSqlStatements } from '../../postgres/sql/tokenizer.ts'
import type { ProgramProcess } from './program-service.ts'
import { describeWrite, type Write } from './program-step-names.ts'

/**
 * Before a crash, a commit waits this long. A program that does not wait for its commit has then
 * sent its acknowledgment or response, even if its driver writes that later than the statement.
 */
const commitHoldUs = 100_000

const writeCommands = ['insert', 'update', 'delete', 'merge']

function isWrite(sql: string): boolean {
  const [[command = '', ...rest] = []] = tokenizeSqlStatements(sql)
  if (command !== 'with') return writeCommands.includes(command)
  // FOR UPDATE and FOR NO KEY UPDATE only lock rows.
  return rest.some(
    (token, index) => writeCommands.includes(token) && !/^(for|key)$/.test(rest[index - 1] ?? ''),
  )
}

export function createProgramCrashPoints(
  sim: Simulation,
  { instance, activity }: ProgramProcess,
): CrashPointSelector {
  let hasChangedRows = false
  /** The writes of the open transaction, including those that have changed no row. */
  let writes: Write[] = []
  let describe = (): string => ''
  let hasHeld = false
  return {
    select(control, sql, isInTransaction) {
      if (control === 'begin') hasChangedRows = false
      if (control === 'begin' || !isInTransaction) writes = []
      describe = () =>
        control === 'commit'
          ? activity.stepNames.nameTransaction(writes)
          : activity.stepNames.nameStatement(describeWrite(sql))
      if (!instance.ready) return []
      if (control === 'commit') return hasChangedRows ? ['commit'] : []
      // Before the first request or message, a write is usually a poll that finds nothing.
      if (control !== 'none' || !activity.hasReceivedWork || !isWrite(sql)) return []
      return isInTransaction ? ['query'] : ['query', 'commit']
    },
    describe: () => describe(),
    hold(points, retry) {
      if (hasHeld || !points.includes('commit')) return false
      if (!sim.crashPoints.isDueBefore(instance, 'commit', describe())) return false
      hasHeld = true
      const { callback } = ScheduledActionCode
      sim.scheduler.add(
        sim.now + commitHoldUs,
        callback,
        instance,
        retry,
        null,
        sim.span,
        sim.request,
      )
      return true
    },
    onResult(sql, tag) {
      if (!isWrite(sql)) return
      writes.push(describeWrite(sql))
      if (tag.endsWith(' 0')) return
      hasChangedRows = true
      activity.noteWork()
    },
  }
}
