import { useEffect, useMemo, useRef, useState } from 'react'
import { demoRun } from '../../../app/content/lesson/opening-runs.ts'
import { listTraceServices } from '../../../app/model/trace/indexes/lane-order.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import { createRunRequest } from '../../base/store/run-settings.ts'
import { useStore } from '../../create-store.ts'
import { FigureContent } from '../../panes/figure/FigureContent.tsx'
import { playFigure } from '../../panes/figure/figure-playback.ts'
import { FigureRun } from '../../panes/figure/frame.ts'
import { paceFigure } from '../../panes/figure/pace-figure.ts'
import { planFigure } from '../../panes/figure/plan-figure.ts'
import {
  browserFrameScheduler,
  type FrameScheduler,
} from '../../workspace/current-run/frame-scheduler.ts'
import { RunStore } from '../../workspace/current-run/run-store.ts'
import { RunContext } from '../../workspace/current-run/use-run.ts'

/** The first burst. The period ends before the bucket is full, which the lesson asks about. */
const period = { fromMs: 270, toMs: 470 }
const settings = { ...demoRun, faults: [], withoutScenarioFaults: false }

/** The figure plays without being asked to, so it draws fewer frames than others do. */
const frameMs = 1_000 / 24

function createDemoStore(): RunStore {
  const next: FrameScheduler['next'] = (callback) => {
    if (store.state.playing) setTimeout(() => callback(performance.now()), frameMs)
    else browserFrameScheduler.next(callback)
  }
  const store = new RunStore({ client: getRpcClient, frames: { ...browserFrameScheduler, next } })
  return store
}

/** Pauses playback while an element is out of view. Returns a function that stops this. */
function playOnlyInView(store: RunStore, element: Element): () => void {
  let isInView = true
  let paused: RunStore['state']['interval'] = null
  const update = () => {
    if (!isInView || document.hidden) {
      paused ??= store.state.interval
      store.pause()
    } else if (paused !== null) {
      store.playInterval(paused)
      paused = null
    }
  }
  const observer = new IntersectionObserver((entries) => {
    isInView = entries.at(-1)!.isIntersecting
    update()
  })
  observer.observe(element)
  document.addEventListener('visibilitychange', update)
  return () => {
    observer.disconnect()
    document.removeEventListener('visibilitychange', update)
  }
}

/** Runs a lab and plays the beginning of its figure once. */
export function DemoFigure({ lab }: { lab: string }) {
  const [store] = useState(createDemoStore)
  useEffect(() => {
    store.start(createRunRequest(lab, demoRun.variant, settings))
    return () => store.clear()
  }, [store, lab])
  const figure = useRef<HTMLElement>(null)
  const state = useStore(store.store, (current) => current)
  const { reader, views } = state
  const isReady = state.phase === 'done' && (state.cover !== null || state.rows === reader.count)
  const drawn = useMemo(() => {
    if (!isReady) return null
    const run = new FigureRun(reader, period.toMs, listTraceServices(reader))
    return { run, plan: planFigure(views[0] ?? null, run) }
  }, [isReady, reader, views])
  useEffect(() => {
    if (drawn === null) return
    store.cover(drawn.run.reader.rowAt(period.toMs * 1_000) + 1)
    playFigure(store, () => paceFigure({ ...drawn, period, cue: null }), period)
    return playOnlyInView(store, figure.current!)
  }, [store, drawn])
  return (
    <RunContext.Provider value={store}>
      <figure ref={figure} className="figure-pane">
        {drawn && state.cover && (
          <FigureContent
            figure={{ ...drawn, state, period, cue: null, isOutdated: false }}
            name={null}
          />
        )}
      </figure>
    </RunContext.Provider>
  )
}
