import { useCommandHandlers } from '../commands/command-registry.ts'
import { Button } from '../controls/Button.tsx'
import { createLazyComponent } from '../controls/lazy-component.tsx'
import { useStore } from '../create-store.ts'
import { FigurePane } from '../figure/FigurePane.tsx'
import { t } from '../i18n/translate.ts'
import { useDisplayedRunCommands } from '../stage/displayed-run-commands.ts'
import { labLayoutStore } from '../store/lab-layout.ts'
import { RunProgressBar } from '../viewer/timeline/RunProgress.tsx'
import { FigureControls } from './FigureControls.tsx'
import { RunStatusRow } from './RunStatusRow.tsx'
import { runAtSameTime } from './rerun.ts'
import './read.css'

const Instrument = createLazyComponent(
  async () => (await import('./ReadInstrument.tsx')).ReadInstrumentView,
)

const showFigure = (): void => labLayoutStore.set({ instrument: null })

/** The figure of the displayed run, or the instrument that replaces it, above its controls. */
export function ReadStage() {
  const instrument = useStore(labLayoutStore, (state) => state.instrument)
  useDisplayedRunCommands()
  useCommandHandlers({ run: runAtSameTime, ...(instrument && { 'close-panel': showFigure }) })
  const back = (
    <Button weight="quiet" icon="left" className="back" onClick={showFigure}>
      {t('layouts.backToFigure')}
    </Button>
  )
  return (
    <section className="read-stage col" aria-label={t('stage.run')} data-pane="run">
      <RunProgressBar />
      <div className="rest">
        {instrument === null ? <FigurePane /> : <Instrument id={instrument} back={back} />}
      </div>
      <RunStatusRow />
      <FigureControls />
    </section>
  )
}
