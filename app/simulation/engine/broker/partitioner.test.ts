import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { assignPartitions, murmur2, selectPartitionForKey } from './partitioner.ts'

test('hashes keys as Kafka does', () => {
  // The expected values come from the tests of Kafka's own clients.
  expect(['21', 'foobar', 'a-little-bit-long-string', 'abc'].map(murmur2)).toEqual([
    -973932308, -790332482, -985981536, 479470107,
  ])
  expect(
    ['a-little-bit-longer-string', 'lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8'].map(murmur2),
  ).toEqual([-1486304829, -58897971])
  expect(['k1', 'k2', 'é'].every((key) => [0, 1, 2].includes(selectPartitionForKey(key, 3)))).toBe(
    true,
  )
})

test('gives a new member a fair share without moving other partitions', () => {
  expect(assignPartitions([null, null, null], ['a'])).toEqual(['a', 'a', 'a'])
  expect(assignPartitions(['a', 'a', 'a'], ['a', 'b'])).toEqual(['a', 'a', 'b'])
  expect(assignPartitions(['a', 'a', 'b'], ['a', 'b', 'c', 'd'])).toEqual(['a', 'c', 'b'])
  expect(assignPartitions(['a', 'c', 'b'], ['b', 'c'])).toEqual(['b', 'c', 'b'])
  expect(assignPartitions(['a', 'b'], [])).toEqual([null, null])
})

test('keeps the assignment balanced as members join and leave', async () => {
  const groups = fc.array(fc.uniqueArray(fc.integer({ min: 0, max: 9 })), { maxLength: 8 })
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 12 }), groups, (partitions, steps) => {
      let owners: (number | null)[] = Array.from({ length: partitions }, () => null)
      for (const members of steps) {
        const before = owners
        owners = assignPartitions(owners, members)
        if (members.length === 0) {
          expect(owners.every((owner) => owner === null)).toBe(true)
          continue
        }
        const counts = members.map((member) => owners.filter((owner) => owner === member).length)
        expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1)
        // A remaining member loses only the partitions above its fair share.
        const maxShare = Math.ceil(partitions / members.length)
        for (const member of members) {
          const previousCount = before.filter((owner) => owner === member).length
          const retainedCount = owners.filter(
            (owner, i) => owner === member && before[i] === member,
          ).length
          expect(retainedCount).toBeGreaterThanOrEqual(
            Math.min(previousCount, Math.floor(partitions / members.length)),
          )
          expect(retainedCount).toBeLessThanOrEqual(maxShare)
        }
      }
    }),
  )
})
