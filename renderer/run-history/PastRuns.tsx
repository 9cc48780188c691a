import { useEffect, useState } from 'react'
import type { PastRun } from '../../app/contract/history.ts'
import { titleOf } from '../catalogue/chapters.ts'
import { Button } from '../controls/Button.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { client, tellFailure } from '../store/client.ts'
import { catalogueStore } from '../store/lab.ts'
import { mine } from '../store/variant-files.ts'
import { keptRuns } from './finished-runs.ts'
import { RunColumns, whenText } from './RunColumns.tsx'
import { openPast } from './saved-runs.ts'
import { withoutVariant } from './title.ts'
import './runs.css'

const shownAtOnce = 20

/** Runs of the open lab that the window has no more: of other days, or of another window. */
export function EarlierRuns() {
  const { runs } = useStore(keptRuns.store, (state) => state)
  const past = usePastRuns(keptRuns.lab, runs.length)
  const [shown, setShown] = useState(shownAtOnce)
  const here = new Set(runs.map(({ result }) => result.fingerprint))
  const earlier = past.filter(({ fingerprint }) => !here.has(fingerprint))
  if (earlier.length === 0) return null
  return (
    <section className="earlier" aria-labelledby="earlier-runs">
      <h3 id="earlier-runs">{t('runs.earlier')}</h3>
      <PastList runs={earlier.slice(0, shown)} />
      {earlier.length > shown && (
        <Button weight="quiet" onClick={() => setShown(shown + 100)}>
          {t('runs.more', { count: earlier.length - shown })}
        </Button>
      )}
    </section>
  )
}

/** On the first page: the last runs of all labs. */
export function LastRuns() {
  const past = usePastRuns(null, 0, 5)
  if (past.length === 0) return null
  return (
    <section className="last-runs" aria-labelledby="last-runs">
      <h2 id="last-runs">{t('runs.yourLastRuns')}</h2>
      <PastList runs={past} withLab />
    </section>
  )
}

/** Read again whenever `changes` does. */
function usePastRuns(lab: string | null, changes: number, most?: number): readonly PastRun[] {
  const [runs, setRuns] = useState<readonly PastRun[]>([])
  useEffect(() => {
    let isWanted = true
    const asked = { ...(lab === null ? {} : { lab }), ...(most === undefined ? {} : { most }) }
    client()
      .pastRuns(asked)
      .then((answer) => isWanted && setRuns(answer.runs), tellFailure)
    return () => {
      isWanted = false
    }
  }, [lab, changes, most])
  return runs
}

function PastList({ runs, withLab }: { runs: readonly PastRun[]; withLab?: boolean }) {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  return (
    <ul className="past">
      {runs.map((run) => (
        <li key={run.at}>
          <button type="button" className="kept-name" onClick={() => openPast(run)}>
            <span className="cut" title={run.title}>
              {withLab && `${titleOf(catalogue, run.lab)} `}
              <span className={withLab ? 'hidden-text' : undefined}>
                {withoutVariant(run.title, variantOf(run))}
              </span>
            </span>
            <RunColumns {...run} variant={variantOf(run)} when={whenText(run.at)} />
          </button>
        </li>
      ))}
    </ul>
  )
}

/** A reader's code is kept as changes to the variant it was begun from. */
const variantOf = ({ title, variant }: PastRun): string =>
  withoutVariant(title, mine) === title ? variant : mine
