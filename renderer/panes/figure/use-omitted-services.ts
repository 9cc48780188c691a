import { useMemo } from 'react'
import type { DrawnView } from '../../../app/model/protocol/lab-views.ts'
import { listViewValues } from '../../../app/model/protocol/view-values.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { labStore } from '../../base/store/lab.ts'
import { getServiceNameForFile, listServiceFiles } from '../../base/store/variant-files.ts'
import { useStore } from '../../create-store.ts'

/** Lists the services that were added to a copy of a lab and that its view never mentions. */
export function useOmittedServices(view: DrawnView | null, trace: TraceReader): string[] {
  const contents = useStore(labStore, (state) =>
    state.contents?.copiedFrom ? state.contents : null,
  )
  const added = (contents ? listServiceFiles(contents) : [])
    .filter((file) => !contents?.copiedFrom?.serviceFiles.includes(file))
    .map(getServiceNameForFile)
  return useMemo(() => {
    if (view === null || added.length === 0) return []
    const drawn = new Set(
      listViewValues(view.data).map(({ value }) => String(value).toLowerCase().split('#')[0]),
    )
    return added.filter(
      (name) => !drawn.has(name) && trace.lanes.some(({ service }) => service === name),
    )
  }, [view, trace, added.join()])
}
