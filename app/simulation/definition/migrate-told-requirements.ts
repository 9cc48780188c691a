/**
 * Reads the requirements of a stored lab that has `told`, with which releases up to 0.10.0 chose
 * the failed item by the text of the check's message.
 */
import { findCheckByReference } from '../../model/lab/check-ids.ts'
import type { Check, Exercise, Requirement } from '../../model/sdk/orrery.d.ts'

type StoredRequirement = Requirement & { readonly told?: unknown }

/**
 * Removes `told`, and joins the items that only it distinguished, so that a failure cannot mark
 * the wrong one. Invalid values are left for the validation.
 */
export function migrateToldRequirements(exercise: Exercise, labChecks: readonly Check[]): Exercise {
  const items = [exercise?.checklist, exercise?.constraints].flat() as StoredRequirement[]
  if (!items.some((item) => item?.told !== undefined)) return exercise
  const allChecks = [exercise.check, ...labChecks].filter(Boolean)
  const resolveCheck = (name: string) => findCheckByReference(allChecks, name)?.name ?? name
  const firstByTest = new Map<string, Requirement>()
  const migrate = (stored: StoredRequirement, canJoin: boolean): (Requirement | string)[] => {
    if (typeof stored?.text !== 'string') return [stored]
    const { told: _, ...item } = stored
    const { id, checks = [exercise.check?.name], trials = [] } = item
    const names = [checks].flat().map(resolveCheck)
    const test = JSON.stringify([id, names.sort(), [trials].flat().sort()])
    const first = firstByTest.get(test)
    if (first === undefined) {
      firstByTest.set(test, item)
      return [item]
    }
    if (!canJoin) return [item.text]
    first.text += ` ${item.text}`
    return []
  }
  const migrateList = <List>(list: List, canJoin: boolean): List =>
    Array.isArray(list) ? (list.flatMap((item) => migrate(item, canJoin)) as List) : list
  const { checklist, constraints, level } = exercise
  return {
    ...exercise,
    ...(checklist && { checklist: migrateList(checklist, true) }),
    // The checklist of a warm-up has a limit on its words, so a constraint cannot join it.
    ...(constraints && { constraints: migrateList(constraints, level !== 'warm-up') }),
  }
}
