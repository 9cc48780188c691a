import { type KeyboardEvent, useMemo } from 'react'
import type { Block } from '../../app/note/parse-blocks.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { questionKey, saidStore } from './quiz-answers.ts'
import { type Stop, stopFor, stopsIn } from './rail-stops.ts'
import { goToMoment, readingStore } from './reading-position.ts'
import './rail.css'

/** Beside a lesson: a dot for each of its moments, the one that is read, and the way to each. */
export function Rail({ blocks, lab }: { blocks: readonly Block[]; lab: LabDescription }) {
  const stops = useMemo(() => stopsIn(blocks, lab), [blocks, lab])
  const at = useStore(readingStore, (state) => (state.lab?.id === lab.id ? state.at : -1))
  const said = useStore(saidStore, (state) => state.said)
  if (stops.length < 2) return null
  const isWithheld = ({ after }: Stop) => after.some((one) => !said.has(questionKey(lab.id, one)))
  const nameOf = (index: number) => {
    const place = t('note.momentOf', { at: index + 1, count: stops.length })
    const section = stops[index]?.section
    return section ? `${place}: ${section}` : place
  }
  const steer = (press: KeyboardEvent) => {
    if (press.ctrlKey || press.metaKey || press.altKey) return
    const to = stopFor(press.key, at, stops, isWithheld)
    if (to === undefined) return
    press.preventDefault()
    if (to >= 0) goToMoment(to)
  }
  // What is withheld leads to the question that it waits for.
  const choose = (index: number) =>
    goToMoment(stops.findLastIndex((stop, before) => before <= index && !isWithheld(stop)))
  return (
    <div
      className="rail"
      role="slider"
      tabIndex={0}
      aria-label={t('note.momentsOfTheLesson')}
      aria-orientation="vertical"
      aria-valuemin={1}
      aria-valuemax={stops.length}
      aria-valuenow={Math.max(0, at) + 1}
      aria-valuetext={nameOf(Math.max(0, at))}
      onKeyDown={steer}
    >
      {stops.map((stop, index) => (
        <i
          key={index}
          aria-hidden="true"
          data-state={isWithheld(stop) ? 'withheld' : stateOf(index, at)}
          data-first={stop.isFirst || undefined}
          title={isWithheld(stop) ? t('note.afterTheQuestion') : nameOf(index)}
          onClick={() => choose(index)}
        />
      ))}
    </div>
  )
}

const stateOf = (index: number, at: number) => (index === at ? 'at' : index < at ? 'read' : 'ahead')
