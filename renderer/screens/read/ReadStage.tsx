import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import { panesStore, showFigure } from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'
import { RunProgressBar } from '../../panes/instruments/timeline/RunProgress.tsx'
import { useDisplayedRunCommands } from '../explore/displayed-run-commands.ts'
import { InteractiveFigure } from '../explore/InteractiveFigure.tsx'
import { FigureControls } from './FigureControls.tsx'
import { FigureStatusRow } from './FigureStatusRow.tsx'
import { runAtSameTime } from './rerun.ts'
import './read.css'

const Instrument = createLazyComponent(
  async () => (await import('./ReadInstrument.tsx')).ReadInstrumentView,
)

/** The view's own controls disappear, so the focus moves to the button that opens it again. */
function returnToFigure(): void {
  const hadFocus = document.activeElement?.closest('.read-stage') != null
  const button = '.instrument-buttons > :is([aria-pressed=true], :last-child)'
  if (hadFocus) document.querySelector<HTMLElement>(button)?.focus()
  showFigure()
}

/** The figure of the displayed run, or the instrument that replaces it, above its controls. */
export function ReadStage() {
  const instrument = useStore(panesStore, (state) => state.instrument?.view ?? null)
  useDisplayedRunCommands()
  useCommandHandlers({ run: runAtSameTime, ...(instrument && { 'close-panel': returnToFigure }) })
  const back = (
    <Button weight="quiet" icon="left" className="back" data-text onClick={returnToFigure}>
      {t('layouts.backToFigure')}
    </Button>
  )
  return (
    <section className="read-stage col" aria-label={t('stage.run')} data-pane="run">
      <RunProgressBar />
      <div className="rest">
        {instrument === null ? <InteractiveFigure /> : <Instrument id={instrument} back={back} />}
      </div>
      <FigureStatusRow />
      <FigureControls />
    </section>
  )
}
