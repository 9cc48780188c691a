import { useEffect, useState } from 'react'
import { EventKind } from '../../app/trace/format.ts'
import { IconButton } from '../controls/Button.tsx'
import { browserFrameScheduler } from '../current-run/frame-scheduler.ts'
import { RunStore } from '../current-run/run-store.ts'
import { RunContext, useRun, useRunStore } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { getRpcClient } from '../store/rpc-client-and-notices.ts'
import { createRunRequest } from '../store/run-settings.ts'
import { SystemMap } from '../viewer/map/SystemMap.tsx'
import { RunSourceCodeContext } from '../viewer/map/source-line-lookup.ts'
import { RunTimeline } from '../viewer/timeline/Timeline.tsx'
import { DemoShopCodeView } from './DemoShopCodeView.tsx'
import { demoShopFiles, demoShopRun } from './demo-shop-code.ts'

/** The pause at the end of the run before playback restarts. */
const loopPauseMs = 3_000

/**
 * Runs the demo shop once and plays it in a loop. With reduced motion, it shows the crash instead.
 */
export function DemoShop() {
  const [store] = useState(
    () => new RunStore({ client: getRpcClient, frames: browserFrameScheduler }),
  )
  useEffect(() => {
    const settings = { scenario: demoShopRun.scenario, seed: 1, knobs: {}, faults: [] }
    const params = createRunRequest(
      demoShopRun.lab,
      demoShopRun.variant,
      {},
      { ...settings, withoutScenarioFaults: false },
    )
    void store.start(params)
    const stop = playInLoop(store)
    return () => {
      stop()
      store.clear()
    }
  }, [store])
  return (
    <RunContext.Provider value={store}>
      <RunSourceCodeContext.Provider value={demoShopFiles}>
        <div className="shop-map">
          <SystemMap />
        </div>
        <DemoShopCodeView />
        <RunTimeline />
        <PlaybackControls />
      </RunSourceCodeContext.Provider>
    </RunContext.Provider>
  )
}

/** Plays a run repeatedly until the user seeks or pauses. */
function playInLoop(store: RunStore): () => void {
  const prefersReducedMotion = matchMedia('(prefers-reduced-motion: reduce)').matches
  let timer: ReturnType<typeof setTimeout> | undefined
  let hasStarted = false
  const stop = store.subscribe(() => {
    const { phase, playing, rows, reader, cursorRow } = store.state
    if (phase !== 'done' || rows < reader.count || playing) return
    const restart = () => {
      timer = undefined
      store.seek(findFirstRequestRow(store))
      store.play()
    }
    if (!hasStarted) {
      hasStarted = true
      const crash = store.state.indexes.outages.all[0]
      if (!prefersReducedMotion) restart()
      else if (crash) store.seek(crash.from)
    } else if (!prefersReducedMotion && cursorRow >= rows)
      timer ??= setTimeout(restart, loopPauseMs)
    else {
      clearTimeout(timer)
      timer = undefined
    }
  })
  return () => {
    stop()
    clearTimeout(timer)
  }
}

function findFirstRequestRow({ state: { reader } }: RunStore): number {
  for (let row = 1; row <= reader.count; row++)
    if (reader.kind(row) === EventKind.arrive) return row
  return 1
}

/** Lets the user pause the animation. */
function PlaybackControls() {
  const store = useRunStore()
  const playing = useRun((run) => run.playing)
  const isEmpty = useRun((run) => run.rows === 0)
  return (
    <footer className="shop-pace">
      <IconButton
        icon={playing ? 'pause' : 'play'}
        label={playing ? t('front.pause') : t('front.play')}
        disabled={isEmpty}
        onClick={store.togglePlay}
      />
      <span className="cut">{t('front.demoSpeed')}</span>
      <span className="grow" />
      <span className="cut">{t('front.demoDeterministic')}</span>
    </footer>
  )
}
