/** The map of the run that is looked at. */
import { useEffect, useMemo, useState } from 'react'
import type { Readings } from '../../../app/trace/indexes/indexed-trace.ts'
import type { RunState } from '../../current-run/run-state.ts'
import { useRun } from '../../current-run/use-run.ts'
import type { MapLayout } from './layout/layout-types.ts'
import type { System } from './layout/system.ts'
import { knownLayout, layOut, roundedStage } from './layout-cache.ts'
import { lanesOf, systemOf } from './nodes.ts'

/** Grows with each link, binding and partition. */
const linksIn = ({ traffic, bindings, partitions }: Readings): number =>
  traffic.count + bindings.all.length + partitions.count

/** By lab and variant: the system as its last finished run showed it. */
const systems = new Map<string, System>()

const keyOf = ({ ran }: RunState): string => (ran === null ? '' : `${ran.lab} ${ran.variant}`)

/**
 * Its system. While a run goes on it is that of the run before, if all who appear are in it: cards
 * keep their places, and nobody has to wait for the end.
 */
function useSystem(): System | null {
  // Of a run of which only the beginning is shown too: the map must not grow with the answer.
  const readings = useRun(({ cover, readings }) => cover?.run.readings ?? readings)
  const key = useRun(keyOf)
  const isEmpty = useRun((run) => run.rows === 0)
  const traffic = useRun((run) => (run.rows === 0 ? 0 : linksIn((run.cover?.run ?? run).readings)))
  const lanes = useRun((run) =>
    run.rows === 0 ? 0 : (run.cover?.run ?? run).readings.lanes.shown.length,
  )
  const shapes = useRun((run) => run.shapes)
  const changes = useRun((run) => run.changes)
  const isDone = useRun(({ phase }) => phase === 'done' || phase === 'failed')
  // The readings grow; how many lanes and links there are says when they differ.
  return useMemo(() => {
    const known = systems.get(key) ?? null
    if (isEmpty || lanes + traffic === 0) return known
    const there = new Set(known?.parties.map(({ id }) => id))
    if (!isDone && [...lanesOf(readings).keys()].every((id) => there.has(id))) return known
    const system = systemOf(readings, { shapes, changes })
    if (isDone) systems.set(key, system)
    return system
  }, [readings, key, isEmpty, traffic, lanes, shapes, changes, isDone])
}

/** The map as large as its stage; null before there is one. */
export function useMap(widthPx: number, heightPx: number): MapLayout | null {
  const system = useSystem()
  const key = useRun(keyOf)
  const [last, setLast] = useState<{ key: string; map: MapLayout } | null>(null)
  const { width, height } = roundedStage({ width: widthPx, height: heightPx })
  const isSeen = widthPx > 0 && heightPx > 0 && system !== null && system.parties.length > 0
  const known = isSeen ? knownLayout(system, { width, height }) : undefined
  useEffect(() => {
    if (!isSeen) return
    let isWanted = true
    const giveUp = layOut({ system, stage: { width, height } }, (map) => {
      if (isWanted) setLast({ key, map })
    })
    return () => {
      isWanted = false
      giveUp()
    }
  }, [isSeen, system, width, height, key])
  if (!isSeen) return null
  return known ?? (last?.key === key ? last.map : null)
}
