/** Judges the test designs of challenges and prints the verdicts as a Markdown table. */
import path from 'node:path'
import type { DesignVerdict } from '../../app/design/challenge/verdict-types.ts'
import { listNamedBoards } from '../../app/design/whiteboard/named-boards.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { type ChallengeCases, judgeCase, listDesignCases, listOutcomes } from './design-cases.ts'
import { type ArrowVerdicts, listArrowCases } from './one-arrow.ts'

export interface LoadedCases {
  readonly cases: ChallengeCases
  readonly arrows: ArrowVerdicts
}

export interface MatrixOptions {
  readonly root: string
  /** Selects one challenge, and optionally some of its designs. */
  readonly challenge: string | undefined
  readonly names: readonly string[]
  /** If positive, each design runs its stage's own trials on seeds 1 to this number. */
  readonly seeds: number
  loadCases(challenge: string): Promise<LoadedCases>
}

const print = (...cells: (string | number)[]) => process.stdout.write(`| ${cells.join(' | ')} |\n`)

/** Returns whether every design had the expected verdict. */
export async function printMatrix(options: MatrixOptions): Promise<boolean> {
  const { root, names, seeds } = options
  let isExpected = true
  print('Challenge', 'Design', 'Stage', 'Bill', 'Verdict', 'Details')
  print(...Array.from({ length: 6 }, () => '---'))
  for (const challenge of readChallenges(path.join(root, 'patterns'))) {
    if ((options.challenge ?? challenge.id) !== challenge.id) continue
    const { cases, arrows } = await options.loadCases(challenge.id)
    const boards = [...listNamedBoards(challenge), ...listArrowCases(challenge, arrows)]
    for (const item of listDesignCases(challenge, cases, boards)) {
      const selectors = [item.name, `${item.name}@${item.stage}`]
      if (names.length > 0 && !names.some((name) => selectors.includes(name))) continue
      for (const seed of seeds > 0 ? Array.from({ length: seeds }, (_, i) => i + 1) : [undefined]) {
        const verdict = await judgeCase(challenge, item, seed)
        const outcomes = listOutcomes(verdict)
        const matches = outcomes.includes(item.fails ?? 'passed')
        isExpected &&= matches
        const text = `${matches ? '' : 'UNEXPECTED: '}${outcomes.join(', ')}`
        print(challenge.id, item.name, item.stage, `$${verdict.bill}`, text, describe(verdict))
      }
    }
  }
  supervisor.close()
  return isExpected
}

function describe({ requirements, usage, passed }: DesignVerdict): string {
  const last = usage.at(-1)
  const busiest = last?.machines.slice(0, 2) ?? []
  const numbers = requirements
    .filter(({ unit, trial }) => unit === 'ms' && trial !== null)
    .map(({ trial, id, measured, limit }) => `${trial} ${id} ${measured ?? '∞'}/${limit} ms`)
  return [
    ...(passed ? numbers : [requirements.find(({ status }) => status === 'failed')?.reason ?? '']),
    ...busiest.map(({ name, utilization }) => `${name} ${Math.round(utilization * 100)}%`),
    ...(last?.outOfMemory.map((service) => `${service} out of memory`) ?? []),
  ].join('; ')
}
