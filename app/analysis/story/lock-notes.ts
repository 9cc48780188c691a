/** Says in a history which lock a statement waits for, and who holds it. */
import type { StoryNote } from '../../model/protocol/story-types.ts'
import {
  describeAwaitedLock,
  findHolderRow,
  findLongestBlock,
  readLockWait,
} from '../../model/trace/lock-waits.ts'
import type { Step } from './collect-steps.ts'
import type { Focus } from './find-focus.ts'
import { toActivityLetter } from './format-story.ts'

export function describeLockWait({ trace, index }: Focus, step: Step): StoryNote[] {
  const block = findLongestBlock(trace, step.blocks ?? [], step.endEvent)
  if (block === undefined) return []
  const wait = readLockWait(trace, block)
  // A session outlasts the request that used it last.
  const holder = wait.holder === 'session' ? undefined : index.findStep(findHolderRow(trace, block))
  const activity = holder?.activity ?? 0
  return [{ kind: 'lock', value: describeAwaitedLock(wait), wait: { ...wait, activity } }]
}

/** If a wait never ends, this adds the wait of the holder, so that a deadlock is visible. */
export function addWaitsOfHolders({ trace, index }: Focus, steps: readonly Step[]): Step[] {
  const isStuck = ({ blocks, endEvent }: Step): boolean => blocks !== undefined && endEvent === 0
  const all = new Set(steps)
  for (const step of all) {
    if (!isStuck(step)) continue
    const holder = index.findStep(findHolderRow(trace, step.blocks!.at(-1)!))
    const wait = holder && index.byActivity.get(holder.activity)!.find(isStuck)
    if (wait !== undefined) all.add(wait)
  }
  return [...all]
}

/**
 * Calls the holder by its letter if the history shows its request. `activities` lists those that
 * the history shows, in the order of their letters and after a 0.
 */
export function nameLockHolder(note: StoryNote, activities: readonly number[]): StoryNote {
  if (note.wait?.owner === undefined) return note
  const activity = Math.max(0, activities.indexOf(note.wait.activity))
  const hasLetter = activity > 0 && activities.length > 2
  const name = hasLetter ? toActivityLetter(activity) : note.wait.owner.name
  const wait = { ...note.wait, activity, owner: { ...note.wait.owner, name } }
  return { ...note, value: describeAwaitedLock(wait), wait }
}
