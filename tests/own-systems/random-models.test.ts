/** On random models, a careful board keeps every promise, and each mistake breaks its own. */
import { describe, expect, test } from 'vitest'
import { planTest } from '../../app/design/model/compile-model.ts'
import { listModelPromises } from '../../app/design/model/model-promises.ts'
import { type SystemModel, verbGroups } from '../../app/design/vocabulary/model-types.ts'
import { listSteps } from '../../app/design/vocabulary/step-options.ts'
import { testBoard } from './board-tester.ts'
import { canKeepAllPromises, createConservativeBoard, plantMistake } from './conservative-boards.ts'
import { createRandomModel } from './random-models.ts'

const timeout = 600_000

/** Draws 100 models, and repeatedly takes the one with the most new verbs and mistakes. */
function selectCases(firstSeed: number) {
  const describeCase = (seed: number, model: SystemModel) => {
    const board = createConservativeBoard(model)
    const mistakes = listModelPromises(model).flatMap((promise) => {
      const planted = plantMistake(board, promise)
      return planted ? { id: promise.id, kind: promise.kind, planted } : []
    })
    const features = [...listSteps(model).map((s) => s.verb), ...mistakes.map((m) => m.kind)]
    return { seed, board, mistakes, features }
  }
  const drawn: ReturnType<typeof describeCase>[] = []
  for (let seed = firstSeed; drawn.length < 100; seed++) {
    const model = createRandomModel(seed)
    if (canKeepAllPromises(model)) drawn.push(describeCase(seed, model))
  }
  const covered = new Set<string>()
  const countNew = ({ features }: (typeof drawn)[number]) =>
    new Set(features.filter((feature) => !covered.has(feature))).size
  const cases: typeof drawn = []
  while (drawn.some(countNew)) {
    const best = drawn.reduce((a, b) => (countNew(b) > countNew(a) ? b : a))
    const mistakes = best.mistakes.filter(({ kind }) => !covered.has(kind) && covered.add(kind))
    cases.push({ ...best, mistakes })
    for (const feature of best.features) covered.add(feature)
  }
  return { cases, covered }
}

// Set the variable to draw other models.
const { cases, covered } = selectCases(Number(process.env.ORRERY_MODEL_SEED ?? 1))

test('the models cover every form of the nine verbs', () => {
  expect(verbGroups).toHaveLength(9)
  expect(verbGroups.flat().filter((verb) => !covered.has(verb))).toEqual([])
})

describe.each(cases)('the model of seed $seed', ({ board, mistakes }) => {
  test('keeps every promise on a conservative board', { timeout }, async () => {
    // The outbox before a call can reorder the changes that follow it, and no part prevents that.
    const trials = planTest(board.model!).trials.filter(
      ({ id, isNeeded }) => !/^order$|-after-/.test(id) && (isNeeded?.(board) ?? true),
    )
    const ids = trials.map(({ id }) => id)
    const { promises, error, warnings } = await testBoard(board, ids)
    expect([error, warnings]).toEqual([undefined, []])
    const others = promises.filter(({ status, probes }) => status !== 'held' || probes === 0)
    expect(others.map(({ id, breach, reason }) => [id, breach?.trial, reason])).toEqual([])
  })

  test.for(mistakes)('breaks $kind after its mistake', { timeout }, async ({ id, planted }) => {
    const { promises } = await testBoard(planted[0], [planted[1]])
    expect(promises.find((promise) => promise.id === id)!.status).toBe('broken')
  })
})
