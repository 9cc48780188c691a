import { useEffect, useRef } from 'react'
import { act, keysOf } from '../commands/command-registry.ts'
import { Button } from '../controls/Button.tsx'
import { shortFingerprint } from '../current-run/format-fingerprint.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { BranchList } from '../run-history/BranchList.tsx'
import { EarlierRuns } from '../run-history/PastRuns.tsx'
import { Covered } from './Covered.tsx'
import { ToolHead } from './Experiment.tsx'

/** The runs of this lab, branches under the runs they were made from, and what is kept of them. */
export function History() {
  const isDone = useRun(({ result }) => result !== null)
  const isCovered = useRun(({ cover }) => cover !== null)
  const list = useRef<HTMLDivElement>(null)
  // It takes the place of what may have had the focus.
  useEffect(() => {
    const goal = list.current?.querySelector<HTMLElement>('[aria-current]') ?? list.current
    goal?.focus()
  }, [])
  return (
    <section className="tool col" aria-label={t('stage.history')}>
      <ToolHead title={t('stage.history')} about={t('stage.theRunsOfThis')} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard */}
      <div ref={list} className="rest scroll" tabIndex={0}>
        {isCovered ? (
          <Covered />
        ) : (
          <>
            <BranchList />
            <EarlierRuns />
          </>
        )}
      </div>
      <footer className="tool-foot">
        <Button
          icon="compare"
          disabled={!isDone}
          keys={keysOf('compare-runs')}
          tip={t('stage.besideAnotherRun')}
          onClick={() => act('compare-runs')}
        >
          {t('stage.compare')}
        </Button>
        <Button weight="quiet" disabled={!isDone} onClick={() => act('replay-twice')}>
          {t('stage.makeItAgain')}
        </Button>
        <Button weight="quiet" disabled={!isDone} onClick={() => act('keep-run')}>
          {t('stage.keep')}
        </Button>
        <Button weight="quiet" icon="save" disabled={!isDone} onClick={() => act('save-run')}>
          {t('stage.saveAsAFile')}
        </Button>
        <Cost />
        <span className="grow" />
        <Button weight="quiet" onClick={() => act('open-replay')}>
          {t('stage.openAFile')}
        </Button>
        <Button weight="quiet" onClick={() => act('kept-replays')}>
          {t('stage.allKeptRuns')}
        </Button>
      </footer>
    </section>
  )
}

/** What the shown run was, for whoever wants to have it again. */
function Cost() {
  const result = useRun((state) => state.result)
  if (result === null || result.host === 'threads') return null
  return (
    <span className="dim num" title={t('stage.fingerprint', { fingerprint: result.fingerprint })}>
      {shortFingerprint(result.fingerprint)},{' '}
      {t('stage.eventsInMs', { events: result.events, ms: Math.round(result.wallMs) })}
    </span>
  )
}
