import { type CSSProperties, useEffect, useRef } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import type { LiveNumber } from '../../../app/note/markdown-inline-types.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { sliderRestMs } from '../../workspace/run-history/background-runs.ts'
import { useLessonKnob } from './InlineRunMeasurement.tsx'
import { setSliderValue } from './lesson-sliders.ts'
import { showSliderRun } from './reading-position.ts'

/**
 * Renders the control of a link such as `[1 s](=ttlMs "slider")`. It follows the paragraph's text,
 * where numbers that change cannot move it sideways during a drag.
 */
export function ParagraphSlider({ part, contents }: { part: LiveNumber; contents: LabContents }) {
  const state = useLessonKnob(part, contents)
  const input = useRef<HTMLInputElement>(null)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(timer.current), [])
  const { run } = part
  if (state === null || state.knob.options !== null || run?.sliderParagraph === undefined)
    return null
  const { knob, text, value, lessonValue } = state
  const { sliderParagraph } = run
  const change = (next: number | undefined) => {
    setSliderValue(sliderParagraph, knob.id, next)
    clearTimeout(timer.current)
    timer.current = setTimeout(() => showSliderRun(run), sliderRestMs)
  }
  const min = knob.min ?? 0
  const max = knob.max ?? Math.max(100, Number(lessonValue))
  const filled = `${(100 * (Number(value) - min)) / (max - min)}%`
  return (
    <span className="paragraph-slider">
      <span aria-hidden="true">{knob.about}</span>
      <input
        ref={input}
        type="range"
        aria-label={knob.about}
        aria-valuetext={text}
        min={min}
        max={max}
        step={knob.step ?? 1}
        value={value}
        style={{ '--filled': filled } as CSSProperties}
        onChange={({ target }) => change(target.valueAsNumber)}
      />
      <b className="num">{text}</b>
      {value !== lessonValue && (
        <IconButton
          icon="reset"
          size={13}
          label={t('run.resetParameter', { about: knob.about })}
          onClick={() => {
            change(undefined)
            input.current?.focus()
          }}
        />
      )}
    </span>
  )
}
