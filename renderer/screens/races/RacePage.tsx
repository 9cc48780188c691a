import { type ReactNode, useEffect } from 'react'
import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import type { RaceAddress } from '../../base/store/race-url.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import { useSaveOnPageLeave } from '../../base/store/save-on-page-leave.ts'
import { useStore } from '../../create-store.ts'
import { formatHelpUrlHash } from '../help/help-url.ts'
import { OrderResult } from './OrderResult.tsx'
import {
  findSelection,
  orderSearchStore,
  startOrderSearch,
  stopOrderSearch,
} from './order-search.ts'
import { RaceToolbar } from './RaceToolbar.tsx'
import { firstExampleName } from './race-examples.ts'
import {
  flushRaceFiles,
  getRaceText,
  loadRaceFiles,
  raceFilesStore,
  watchRaceFiles,
} from './race-files.ts'
import './races.css'

const RaceEditor = createLazyComponent(async () => (await import('./RaceEditor.tsx')).RaceEditor)

/** Runs two or three transactions in every order. No text runs before the user asks for it. */
export function RacePage({ address }: { address: RaceAddress }) {
  const { texts, latest, loadProblem } = useStore(raceFilesStore, (state) => state)
  useEffect(watchRaceFiles, [])
  useSaveOnPageLeave(flushRaceFiles)
  // If the warm-up fails, the first search is merely slower.
  useEffect(
    () =>
      void getRpcClient()
        .prepareOrderSearch()
        .catch(() => {}),
    [],
  )
  if (texts !== null) return <OpenFile name={address.name ?? latest ?? firstExampleName} />
  if (loadProblem === null) return <EmptyState>{t('races.loading')}</EmptyState>
  return (
    <EmptyState>
      <p>{t('races.loadFailed', { problem: loadProblem })}</p>
      <p>
        <Button onClick={() => void loadRaceFiles()}>{t('controls.tryAgain')}</Button>
      </p>
    </EmptyState>
  )
}

function OpenFile({ name }: { name: string }) {
  const text = useStore(raceFilesStore, () => getRaceText(name))
  const isConnected = useStore(raceFilesStore, (state) => state.isConnected)
  const state = useStore(orderSearchStore, (all) => all)
  const search = state.search?.name === name ? state.search : null
  const isRunning = search?.isRunning ?? false
  const isCurrent = search?.text === text
  const step = state.step === null ? null : findSelection(state).finding?.simplest.steps[state.step]
  useEffect(() => {
    raceFilesStore.set({ latest: name })
    return stopOrderSearch
  }, [name])
  useCommandHandlers({
    run: () => void (isConnected && startOrderSearch(name, getRaceText(name))),
    save: () => void flushRaceFiles(),
    ...(isRunning && { stop: stopOrderSearch }),
  })
  return (
    <div className="race-page">
      <section className="col" aria-label={t('races.source')} data-pane="">
        <RaceToolbar name={name} isRunning={isRunning} />
        <div className="rest">
          <RaceEditor
            {...{ name, text }}
            mistake={isCurrent ? search.error : null}
            stepLine={(isCurrent && step?.line) || null}
            fallback={<EmptyState>{t('races.loading')}</EmptyState>}
          />
        </div>
      </section>
      <section className="race-result col" aria-label={t('races.result')} data-pane="">
        {!isConnected && (
          <p className="race-banner" role="status">
            {t('races.disconnected')}
          </p>
        )}
        {search && <OrderResult search={search} isOutdated={!isCurrent} />}
        {(search === null || (search.error && search.levels.length === 0)) && (
          <Introduction hasHeading={search === null} />
        )}
      </section>
    </div>
  )
}

/** Explains the page and the format of its text while there is no result. */
function Introduction({ hasHeading }: { hasHeading: boolean }) {
  const code = (text: ReactNode) => <code>{text}</code>
  const manual = { page: 'docs/reference/races', section: 'two-transactions-in-every-order' }
  return (
    <div className="race-introduction">
      {hasHeading && (
        <>
          <h2>{t('races.question')}</h2>
          <p>{t('races.introduction')}</p>
        </>
      )}
      <h3>{t('races.format')}</h3>
      <ul>
        <li>{t('races.formatSetup')}</li>
        <li>{t.rich('races.formatSession', { code })}</li>
        <li>{t.rich('races.formatVariables', { code })}</li>
        <li>{t.rich('races.formatInvariant', { code })}</li>
      </ul>
      <a href={formatHelpUrlHash(manual)}>{t('races.manual')}</a>
    </div>
  )
}
