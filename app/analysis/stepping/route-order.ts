/** Orders the steps of a route for stepping, so that concurrent handlers do not alternate. */

import { appendTo } from '../../model/trace/collections.ts'
import { EventKind } from '../../model/trace/format.ts'
import type { RouteMembers } from './route-members.ts'
import type { StepTree } from './step-tree.ts'

/**
 * The steps of a task stay together. A called handler follows the call, and interfering or awaited
 * work stays where it happened. Any other task, such as a consumer, follows those that began before
 * it. `ascending` has the members and the steps that interfere with them.
 */
export function orderByTask(
  tree: StepTree,
  ascending: readonly number[],
  { steps: members, links }: RouteMembers,
): number[] {
  const tasks = new Map<number, number[]>()
  /** The tasks that follow a step. Those under -1 follow each other. */
  const nested = new Map<number, number[][]>()
  const { steps } = tree
  const isWaitingCall = (call: number, now: number): boolean =>
    members.has(call) &&
    (steps.finish(call) < 0 || steps.finish(call) > now) &&
    tree.listActions(call).some((row) => steps.trace.kind(row) === EventKind.send)
  for (const [at, step] of ascending.entries()) {
    const previous = ascending[at - 1] ?? -1
    const id = tree.getTask(step)
    if (!members.has(step)) appendTo(nested, previous, [step])
    else if (tasks.has(id)) tasks.get(id)!.push(step)
    else {
      const cause = tree.causes[id] ?? -1
      const isAwaited = links.get(step)?.kind === 'wait'
      const after = isWaitingCall(cause, step) ? cause : isAwaited ? previous : -1
      tasks.set(id, [step])
      appendTo(nested, after, tasks.get(id)!)
    }
  }
  const ordered: number[] = []
  const pending = [-1]
  while (pending.length > 0) {
    const step = pending.pop()!
    if (step >= 0) ordered.push(step)
    for (const next of nested.get(step)?.flat().reverse() ?? []) pending.push(next)
  }
  return ordered
}
