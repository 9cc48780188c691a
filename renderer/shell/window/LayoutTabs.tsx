import { Tabs } from '@base-ui/react/tabs'
import type { LabContents } from '../../../app/contract/api.ts'
import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { WithTooltip } from '../../base/controls/Tooltip.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { type LabLayoutId, labLayoutIds, labLayoutStore } from '../../base/store/lab-layout.ts'
import { useStore } from '../../create-store.ts'

const StagePicker = createLazyComponent(
  async () => (await import('../../screens/whiteboard/StagePicker.tsx')).StagePicker,
)

/** Returns the layouts that have something to show. A design challenge has its own layout. */
export function listLabLayouts(contents: LabContents | null, active: LabLayoutId): LabLayoutId[] {
  if (contents === null || contents.challenge) return []
  // The lab of a replay has no lesson.
  if (contents.replay && active === 'explore') return []
  const isEmpty: Partial<Record<LabLayoutId, boolean>> = {
    solve: !contents.summary.description?.exercises.length,
    cards: contents.cards.length === 0,
  }
  return labLayoutIds.filter((id) => id === active || !isEmpty[id])
}

/** Switches between Read, Solve, Explore, and Cards. */
export function LayoutTabs() {
  const contents = useStore(labStore, (state) => state.contents)
  const layout = useStore(labLayoutStore, (state) => state.layout)
  const ids = listLabLayouts(contents, layout)
  if (contents?.challenge?.spec.stages[1]) return <StagePicker challenge={contents.challenge} />
  if (ids.length === 0) return null
  return (
    <Tabs.Root value={layout}>
      <Tabs.List className="capsule" aria-label={t('layouts.label')}>
        {ids.map((id) => (
          <WithTooltip
            key={id}
            label={t(`actions.layout-${id}`)}
            keys={formatShortcut(`layout-${id}`)}
          >
            <Tabs.Tab value={id} onClick={() => runCommand(`layout-${id}`)}>
              {t(`layouts.${id}`)}
            </Tabs.Tab>
          </WithTooltip>
        ))}
      </Tabs.List>
    </Tabs.Root>
  )
}
