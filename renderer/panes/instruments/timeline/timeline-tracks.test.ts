import { expect, test } from 'vitest'
import type { DisplayedLane } from '../use-displayed-lanes.ts'
import { buildTimelineTracks } from './timeline-tracks.ts'

const createLanes = (service: string, count: number): DisplayedLane[] =>
  Array.from({ length: count }, (_, i) => ({
    number: i + 1,
    color: '',
    lane: { kind: 'service', service, name: count > 1 ? `${service}#${i + 1}` : service },
  }))

test.each([
  [6, 'gate, api 1, api 2, api 3, db 1, db 2'],
  [5, 'gate, api ×3, db 1, db 2'],
  [2, 'gate, api ×3, db ×2'],
])('combines the largest services first to fit %i tracks', (maxTracks, expected) => {
  const lanes = [...createLanes('gate', 1), ...createLanes('api', 3), ...createLanes('db', 2)]
  const tracks = buildTimelineTracks(lanes, maxTracks)
  expect(tracks.map(({ name, suffix }) => `${name} ${suffix}`.trim()).join(', ')).toBe(expected)
})
