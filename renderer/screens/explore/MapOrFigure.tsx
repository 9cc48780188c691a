import type { ReactNode } from 'react'
import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { SegmentedControl } from '../../base/controls/SegmentedControl.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'
import { FigurePane } from '../../panes/figure/FigurePane.tsx'

const DesignMap = createLazyComponent(
  async () => (await import('../challenge/DesignMap.tsx')).DesignMap,
)

/** Adds the lab's figure to the map in `children`. A challenge shows its design instead. */
export function MapOrFigure({ children }: { children: ReactNode }) {
  const challenge = useStore(labStore, ({ contents }) => contents?.challenge)
  if (challenge === undefined) return <FigureSwitch>{children}</FigureSwitch>
  return <DesignMap key={challenge.id} challenge={challenge} />
}

function FigureSwitch({ children }: { children: ReactNode }) {
  const showsFigure = useStore(panesStore, (state) => state.showsFigure)
  useCommandHandlers({ 'lab-view': () => panesStore.set({ showsFigure: !showsFigure }) })
  return (
    <div className="col">
      {/* Switching the picture does not end follow mode. */}
      <div className="picture-switch" data-text>
        <SegmentedControl
          label={t('stage.picture')}
          value={showsFigure ? 'figure' : 'map'}
          options={[
            { value: 'figure', label: t('layouts.figure') },
            { value: 'map', label: t('views.map') },
          ]}
          onChange={(value) => panesStore.set({ showsFigure: value === 'figure' })}
        />
      </div>
      <div className="rest">{showsFigure ? <FigurePane /> : children}</div>
    </div>
  )
}
