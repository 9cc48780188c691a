import { useEffect, useMemo, useState } from 'react'
import type { IndexedTrace } from '../../../../app/model/trace/indexes/indexed-trace.ts'
import { isRunLive, type RunState } from '../../../workspace/current-run/run-state.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { buildSystemTopology, groupLanesByNode } from './build-topology.ts'
import { omitAbsentInstances } from './fit-topology.ts'
import type { MapLayout } from './layout/layout-types.ts'
import type { SystemTopology } from './layout/topology.ts'
import { chooseLayoutBasis } from './layout-basis.ts'
import { getCachedMapLayout, requestMapLayout, roundMapViewport } from './layout-cache.ts'

/** Returns a count that increases with each link, binding, queue, and partition. */
const countLinks = ({ traffic, bindings, partitions }: IndexedTrace): number =>
  traffic.count + bindings.all.length + bindings.queues.size + partitions.count

/** The topology of the last finished run of each lab and variant. */
const systems = new Map<string, SystemTopology>()

const getTopologyKey = ({ runRequest }: RunState): string =>
  runRequest === null ? '' : `${runRequest.lab} ${runRequest.variant}`

/**
 * Returns the run's topology. While a run is in progress, the previous run's topology is reused if
 * it contains every node seen so far, so cards stay in place and the map appears immediately.
 */
function useTopology(): SystemTopology | null {
  // A covered run also uses its full trace, so that the map does not grow when the answer is
  // revealed.
  const indexes = useRun(({ cover, indexes }) => cover?.run.indexes ?? indexes)
  const key = useRun(getTopologyKey)
  const isEmpty = useRun((run) => run.rows === 0)
  const traffic = useRun((run) =>
    run.rows === 0 ? 0 : countLinks((run.cover?.run ?? run).indexes),
  )
  const lanes = useRun((run) =>
    run.rows === 0 ? 0 : (run.cover?.run ?? run).indexes.lanes.visibleLanes.length,
  )
  const shapes = useRun((run) => run.shapes)
  const changes = useRun((run) => run.changes)
  const isDone = useRun(({ phase }) => phase === 'done' || phase === 'failed')
  const isLive = useRun(isRunLive)
  // The indexed trace is mutated in place, so the lane and link counts signal when to recompute.
  return useMemo(() => {
    const cached = systems.get(key) ?? null
    if (isEmpty || lanes + traffic === 0) return cached
    const cachedIds = new Set(cached?.parties.map(({ id }) => id))
    const isKnown = (ids: Iterable<string>) => [...ids].every((id) => cachedIds.has(id))
    if (!isDone && !isLive && isKnown(groupLanesByNode(indexes).keys())) return cached
    const system = buildSystemTopology(indexes, { shapes, changes })
    // An outside client can add a queue to a live run, and a queue has no lane.
    if (isLive && cached && isKnown(system.parties.map(({ id }) => id)))
      return omitAbsentInstances(cached, system)
    if (isDone) systems.set(key, system)
    return system
  }, [indexes, key, isEmpty, traffic, lanes, shapes, changes, isDone, isLive])
}

/** Returns the current run's layout for the given size, or null until one is available. */
export function useSystemMapLayout(widthPx: number, heightPx: number): MapLayout | null {
  const system = useTopology()
  const key = useRun(getTopologyKey)
  const lab = useRun(({ runRequest }) => runRequest?.lab ?? '')
  const isFinished = useRun(({ phase, rows, reader }) => phase === 'done' && rows === reader.count)
  const [last, setLast] = useState<{ key: string; map: MapLayout } | null>(null)
  const { width, height } = roundMapViewport({ width: widthPx, height: heightPx })
  const isVisible = widthPx > 0 && heightPx > 0 && system !== null && system.parties.length > 0
  const basis = useMemo(
    () =>
      isVisible
        ? chooseLayoutBasis(lab, { system, stage: { width, height } }, isFinished)
        : undefined,
    [isVisible, lab, system, width, height, isFinished],
  )
  const cached = isVisible
    ? getCachedMapLayout({ system, stage: { width, height }, basis })
    : undefined
  useEffect(() => {
    if (!isVisible) return
    let isCurrent = true
    const cancel = requestMapLayout({ system, stage: { width, height }, basis }, (map) => {
      if (isCurrent) setLast({ key, map })
    })
    return () => {
      isCurrent = false
      cancel()
    }
  }, [isVisible, system, basis, width, height, key])
  if (!isVisible) return null
  return cached ?? (last?.key === key ? last.map : null)
}
