/** Declares the tests of one challenge. Each one has its own file, so they run in parallel. */
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { readChallenges } from '../../workers/read-challenges.ts'
import {
  type ChallengeCases,
  createCaseJudge,
  listDesignCases,
  listOutcomes,
} from './design-cases.ts'

const root = path.join(import.meta.dirname, '../..')
/** No lab is recommended if these fail only because a handler throws. */
const objectives = ['availability', 'latency', 'audit']

export function testChallenge(id: string, cases: ChallengeCases): void {
  const challenge = readChallenges(path.join(root, 'patterns')).find((item) => item.id === id)!
  const { judge, submitRenamed, close } = createCaseJudge(root)
  afterAll(close)

  test('has a second passing design and at least eight invalid ones', () => {
    expect(cases.designs.filter(({ fails }) => fails === undefined).length).toBeGreaterThan(0)
    expect(cases.designs.filter(({ fails }) => fails !== undefined).length).toBeGreaterThan(7)
  })

  for (const item of listDesignCases(cases)) {
    const { name, stage, fails } = item
    const outcome = fails === undefined ? 'passes' : `fails ${fails} in`
    test(`${name} ${outcome} stage ${stage}`, { timeout: 300_000 }, async (context) => {
      const verdict = await judge(challenge, item)
      const lacksServer = verdict.requirements.some(({ remedy }) => remedy === 'install-postgres')
      if (lacksServer && verdict.passed) {
        expect(verdict.complete).toBe(false)
        if (fails !== undefined) context.skip('This design fails only on a PostgreSQL server.')
      } else expect(listOutcomes(verdict)).toContain(fails ?? 'passed')
      const { overload } = verdict
      if (overload !== undefined) {
        expect(verdict.bottleneck).toContain(overload.machine)
        const share = overload.consumers.reduce((sum, consumer) => sum + consumer.share, 0)
        expect(share).toBeGreaterThan(0.2)
        expect(share).toBeLessThan(1.05)
        expect(overload.consumers.some(({ line }) => line !== undefined)).toBe(true)
      }
      for (const { id, status, reason, moment, lab } of verdict.requirements) {
        if (status !== 'failed' || id === 'budget') continue
        expect(reason).toMatch(/^["\w].{20,}$/s)
        expect(reason).not.toMatch(/NaN|\[object Object\]/)
        expect(moment!.event).toBeGreaterThan(0)
        if (verdict.bottleneck !== null || !objectives.includes(id)) expect(lab).toBeDefined()
      }
    })
    if (item.variable === undefined) continue
    test(`renamed copies of ${name} get one verdict in stage ${stage}`, {
      timeout: 900_000,
    }, async () => {
      const verdicts = []
      for (const variable of ['payer', 'debtor', 'origin']) {
        const verdict = await submitRenamed(challenge, item, variable)
        expect(verdict.error).toBeUndefined()
        const latencies = verdict.requirements.filter(({ id }) => id === 'latency')
        verdicts.push([listOutcomes(verdict), latencies.map(({ measured }) => measured)])
      }
      expect(verdicts).toEqual([verdicts[0], verdicts[0], verdicts[0]])
    })
  }
}
