import type { ComponentProps } from 'react'
import { memo } from 'react'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { Select } from '../../base/controls/Select.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { getRunCacheKey } from '../../base/store/run-settings.ts'
import { getRunVariant } from '../../base/store/suggested-code.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { getActiveDescription } from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'
import { lessonFollowModeStore } from '../../workspace/current-run/lesson-follow-mode.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { writtenCaptionStore } from '../../workspace/current-run/written-captions.ts'
import { EmptyRunHint } from '../../workspace/run-history/EmptyRunHint.tsx'
import { ExportViewMenu } from '../export/ExportMenu.tsx'
import { FigureContent } from './FigureContent.tsx'
import { FigurePlaceholder } from './FigurePlaceholder.tsx'
import { getScenarioLabel } from './scenario-label.ts'
import { chosenViewStore, useDisplayedView } from './use-displayed-view.ts'
import { type Figure, useFigure } from './use-figure.ts'

/** Shows the displayed run as a `<figure>` with a caption and a play control. */
export function FigurePane({ Overlay }: Pick<ComponentProps<typeof FigureContent>, 'Overlay'>) {
  const figure = useFigure()
  const isOverview = useStore(labLayoutStore, ({ layout }) => layout === 'explore')
  const isIdle = useRun(({ phase }) => phase !== 'starting' && phase !== 'running')
  // A lesson computes its runs in the background.
  const isLessonLeading = useStore(lessonFollowModeStore, ({ isLeading }) => isLeading)
  return (
    <figure
      className="figure-pane"
      data-pictured="lab-view"
      data-run={figure?.state.runRequest ? getRunCacheKey(figure.state.runRequest) : undefined}
      aria-busy={!isIdle}
    >
      {figure === null ? (
        <div className="figure-body">
          {isIdle && !isLessonLeading ? (
            <EmptyState>
              <EmptyRunHint>{t('figure.noRun')}</EmptyRunHint>
            </EmptyState>
          ) : (
            <FigurePlaceholder />
          )}
        </div>
      ) : (
        <FigureContent
          figure={figure}
          name={<RunName figure={figure} />}
          isOverview={isOverview}
          Overlay={Overlay}
        />
      )}
    </figure>
  )
}

/** Names the variant and the scenario, and offers the run's other figures. */
function RunName({ figure: { state, isOutdated } }: { figure: Figure }) {
  const description = useStore(labStore, getActiveDescription)
  const { variant = '', scenario, knobs, code = {} } = state.runRequest ?? {}
  const described = description?.scenarios.find(({ id }) => id === scenario)
  // A course note can use a scenario for another subject than the one that its title names.
  const isOfNote = useStore(writtenCaptionStore, ({ figure }) => figure?.reader === state.reader)
  const isLive = state.runRequest?.live || state.runRequest?.liveRecording !== undefined
  const shown = state.runRequest ? getRunVariant(state.runRequest) : variant
  const isEdited = Object.keys(code).length > 0 && shown === variant
  // Two figures of one scenario can show different parts of a variant.
  const title = useDisplayedView()?.title
  const ownLabel = isEdited
    ? undefined
    : description?.views.find((it) => it.title === title)?.variants[shown]
  return (
    <span className="figure-run">
      <span className="cut">
        <b>{ownLabel ?? getVariantLabel(isEdited ? userVariant : shown, scenario)}</b>
        {!isOfNote &&
          !isLive &&
          ` · ${described ? getScenarioLabel(described, description!.knobs, knobs) : scenario}`}
        {isOutdated && ` · ${t('figure.running')}`}
      </span>
      <FigureTools views={state.views} />
    </span>
  )
}

const FigureTools = memo(({ views }: Pick<Figure['state'], 'views'>) => {
  const displayed = useDisplayedView()
  const titles = views.map(({ title }) => title)
  return (
    <span className="figure-tools" data-picture="none">
      {titles.length > 1 && (
        <Select
          quiet
          label={t('figure.choose')}
          value={displayed?.title ?? titles[0]!}
          options={titles.map((value) => ({ value, label: value }))}
          onChange={(title) => chosenViewStore.set({ title })}
        />
      )}
      <ExportViewMenu view="lab-view" />
    </span>
  )
})
