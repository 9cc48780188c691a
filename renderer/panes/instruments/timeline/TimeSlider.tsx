import { formatTime } from '../../../../app/model/trace/text/format-value.ts'
import { Slider } from '../../../base/controls/Slider.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { getRowTimeUs } from '../../../workspace/current-run/run-state.ts'
import { useRun, useRunStore } from '../../../workspace/current-run/use-run.ts'
import './timeline.css'

/** Moves the playhead in a layout that has no timeline. */
export function TimeSlider() {
  const store = useRunStore()
  const nowUs = useRun((run) => run.nowUs)
  const endUs = useRun((run) => getRowTimeUs(run, run.rows))
  if (endUs === 0) return <span className="grow" />
  return (
    <div className="time-slider">
      <span>{t('stores.playhead')}</span>
      <Slider
        label={t('stores.playhead')}
        value={Math.ceil(nowUs / 1000)}
        min={0}
        max={Math.ceil(endUs / 1000)}
        step={1}
        text={formatTime(nowUs)}
        onChange={(ms) => {
          store.pause()
          store.seekExactTime(Math.min(ms * 1000, endUs))
        }}
      />
    </div>
  )
}
