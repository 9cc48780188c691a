/** Shows the story of a failed check of the displayed run. */

import { useMemo } from 'react'
import { type StoryWitness, toStoryWitness } from '../../../app/analysis/story/story-input.ts'
import type { CheckResult } from '../../../app/model/protocol/run-types.ts'
import type { SourceLocation } from '../../../app/model/trace/source-lines.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { listServicesInColorOrder } from '../../workspace/current-run/service-order.ts'
import { tellRunStory } from '../../workspace/current-run/tell-run-story.ts'
import { useRun, useRunStore } from '../../workspace/current-run/use-run.ts'
import { openInTrace } from '../../workspace/stepping/stepping-store.ts'
import { StoryDrawing } from './StoryDrawing.tsx'

interface Props {
  readonly onShowCode?: ((location: SourceLocation) => void) | undefined
}

export function CheckStory({ check, onShowCode }: Props & { check: CheckResult }) {
  const witness = useMemo(() => toStoryWitness(check), [check])
  return <RunStory witness={witness} onShowCode={onShowCode} />
}

function RunStory({ witness, onShowCode }: Props & { witness: StoryWitness }) {
  const store = useRunStore()
  const trace = useRun((run) => run.reader)
  const request = useRun(({ result, cover, runRequest }) => (result || cover ? runRequest : null))
  const lastEvent = useRun(({ cover }) => cover?.row)
  const story = useMemo(
    () => request && tellRunStory(store.state, witness),
    [store, trace, request, witness, lastEvent],
  )
  if (story === null) return null
  return (
    <StoryDrawing
      story={story}
      services={listServicesInColorOrder(trace)}
      onShowCode={onShowCode ?? ((location) => revealSourceLocation(location, true))}
      onShowEvent={openInTrace}
    />
  )
}
