/** Where the reader was in a lab: kept for the next start, and found again from the first page. */

import { plainText } from '../../app/note/parse-inline.ts'
import { timeText } from '../../app/trace/text/format-value.ts'
import { followingStore } from '../current-run/follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { labStore } from '../store/lab.ts'
import { type LastPlace, prefer } from '../store/preferences.ts'
import type { Sketch } from '../store/timeline-thumbnail.ts'
import { timeWindowStore } from '../viewer/timeline/time-window.ts'
import { sketchOf } from './create-thumbnail.ts'
import type { Moment } from './moments.ts'
import { readingStore } from './reading-position.ts'

/** Reading rests so long before its place is kept. */
const restMs = 1_000
const mostWords = 160

/** Keeps the place that is read, from now on; call once. */
export function watchPlace(): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const look = () => {
    clearTimeout(timer)
    timer = setTimeout(() => {
      const place = placeNow()
      if (place !== null) prefer({ lastPlace: place })
    }, restMs)
  }
  readingStore.subscribe(look)
  followingStore.subscribe(look)
  runStore.subscribe(look)
}

function placeNow(): LastPlace | null {
  const { id, contents } = labStore.get()
  const { lab, at, moments } = readingStore.get()
  if (id === null || contents === null || lab?.id !== id || at < 0) return null
  const { phase, nowUs } = runStore.state
  const current = document.querySelector('.lesson .current')
  // Of a question what is asked, without its answers.
  const words =
    (current?.querySelector(':scope > p') ?? current)?.textContent ?? wordsOf(moments[at])
  return {
    lab: id,
    moment: at,
    moments: moments.length,
    ...(phase === 'done' && { sketch: sketchNow() }),
    words: words.length > mostWords ? `${words.slice(0, mostWords).trimEnd()} …` : words,
    instant: phase === 'done' ? `${timeText(nowUs)} s` : '',
    // Who had the stage finds it as it was; else the text leads there.
    address: followingStore.get().isLeading ? `#${id}` : location.hash,
  }
}

/** As it is written: with all panes open no lesson is drawn. */
function wordsOf(moment: Moment | undefined): string {
  const block = moment?.question?.asked[0] ?? moment?.block
  return block?.kind === 'paragraph' ? plainText(block.inside) : ''
}

/** What the timeline shows; of the whole run the part in which anything happens. */
function sketchNow(): Sketch {
  const { readings, cover, reader, nowUs } = runStore.state
  const { span, run } = timeWindowStore.get()
  const whole = { fromUs: 0, toUs: Math.max(1, nowUs, reader.time(readings.rows)) }
  const isOwn = span !== null && run === (cover?.run.readings ?? readings)
  return sketchOf(readings, isOwn ? span : whole, nowUs)
}
