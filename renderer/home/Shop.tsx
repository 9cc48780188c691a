import { useEffect, useState } from 'react'
import { Kind } from '../../app/trace/format.ts'
import { IconButton } from '../controls/Button.tsx'
import { windowFrames } from '../current-run/frames.ts'
import { RunStore } from '../current-run/run-store.ts'
import { RunContext, useRun, useRunStore } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { client } from '../store/client.ts'
import { runParams } from '../store/settings.ts'
import { CodeContext } from '../viewer/map/code-line.ts'
import { SystemMap } from '../viewer/map/SystemMap.tsx'
import { Timeline } from '../viewer/timeline/Timeline.tsx'
import { ShopCode } from './ShopCode.tsx'
import { shop, shopCode } from './shop-code.ts'

/** Between two rounds the end can be looked at, ms. */
const restMs = 3_000

/** The shop, run once and played in a circle; whoever wants no motion sees it at the crash. */
export function Shop() {
  const [store] = useState(() => new RunStore({ client, frames: windowFrames }))
  useEffect(() => {
    const settings = { scenario: shop.scenario, seed: 1, knobs: {}, faults: [] }
    const params = runParams(
      shop.lab,
      shop.variant,
      {},
      { ...settings, withoutScenarioFaults: false },
    )
    void store.start(params)
    const stop = playInACircle(store)
    return () => {
      stop()
      store.clear()
    }
  }, [store])
  return (
    <RunContext.Provider value={store}>
      <CodeContext.Provider value={shopCode}>
        <div className="shop-map">
          <SystemMap />
        </div>
        <ShopCode />
        <Timeline />
        <Pace />
      </CodeContext.Provider>
    </RunContext.Provider>
  )
}

/** Plays a run again and again, until somebody winds or stops it. */
function playInACircle(store: RunStore): () => void {
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches
  let timer: ReturnType<typeof setTimeout> | undefined
  let hasBegun = false
  const stop = store.subscribe(() => {
    const { phase, playing, rows, reader, cursorRow } = store.state
    if (phase !== 'done' || rows < reader.count || playing) return
    const begin = () => {
      timer = undefined
      store.seek(firstRequest(store))
      store.play()
    }
    if (!hasBegun) {
      hasBegun = true
      const crash = store.state.readings.outages.all[0]
      if (!isStill) begin()
      else if (crash) store.seek(crash.from)
    } else if (!isStill && cursorRow >= rows) timer ??= setTimeout(begin, restMs)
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

function firstRequest({ state: { reader } }: RunStore): number {
  for (let row = 1; row <= reader.count; row++) if (reader.kind(row) === Kind.arrive) return row
  return 1
}

/** What moves can be stopped. */
function Pace() {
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
      <span className="cut">{t('front.aHundredTimesSlower')}</span>
      <span className="grow" />
      <span className="cut">{t('front.theSameEachTime')}</span>
    </footer>
  )
}
