import { expect, test } from 'vitest'
import type { SweepMode, SweepSpec } from '../../../model/protocol/sweep-types.ts'
import { getSeedShare } from './sweep-shares.ts'

const plansPerSeed = 23

function listSchedules(spec: SweepSpec, processes: number): string[] {
  const schedules: string[] = []
  for (let index = 0; index < processes; index++) {
    for (let seed = 0; seed < spec.seeds; seed++) {
      const share = getSeedShare({ ...spec, part: { index, of: processes } }, seed)
      if (share === null) continue
      const count = Math.min(share.limit, spec.mode === 'seeds' ? 1 : plansPerSeed)
      for (let plan = share.index; plan < count; plan += share.of) schedules.push(`${seed}:${plan}`)
    }
  }
  return schedules.sort()
}

test.each<SweepMode>(['seeds', 'mix'])(
  'in %s mode, shards cover every schedule once, whatever their process counts',
  (mode) => {
    for (const seeds of [1, 2, 5, 6, 7, 13, 40]) {
      for (const max of [3, 100, 10_000]) {
        const spec = { mode, seeds, max } as SweepSpec
        for (const of of [1, 2, 3, 7]) {
          const shards = Array.from({ length: of }, (_, index) => {
            const [expected, ...others] = [1, 2, 3, 8].map((processes) =>
              listSchedules({ ...spec, shard: { index, of } }, processes),
            )
            for (const schedules of others) expect(schedules).toEqual(expected)
            return expected!
          })
          expect(shards.flat().sort()).toEqual(listSchedules(spec, 1))
        }
      }
    }
  },
)
