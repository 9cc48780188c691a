import { useContext } from 'react'
import { Button } from '../../base/controls/Button.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import { ChartChoiceContext } from '../../panes/instruments/charts/chart-choice.ts'
import { InteractiveFigure } from '../explore/InteractiveFigure.tsx'

const Chart = createLazyComponent(
  async () => (await import('../../panes/instruments/charts/Charts.tsx')).SingleRunChart,
)

/** The run's first chart or its figure, beside the result of an edit. */
export function EditPicture({
  showsFigure,
  onToggle,
}: {
  showsFigure: boolean
  onToggle: () => void
}) {
  const hasChart = useContext(ChartChoiceContext)?.charts.length !== 0
  if (!hasChart) return null
  return (
    <div className="edit-picture col">
      <Button weight="quiet" onClick={onToggle}>
        {t(showsFigure ? 'editOutcome.showChart' : 'editOutcome.showFigure')}
      </Button>
      <div className="rest">{showsFigure ? <InteractiveFigure /> : <Chart />}</div>
    </div>
  )
}
