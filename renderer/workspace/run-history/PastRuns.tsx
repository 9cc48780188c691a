import { useEffect, useState } from 'react'
import type { PastRun } from '../../../app/contract/run-history.ts'
import { challengeLabPrefix } from '../../../app/design/challenge/design-replay.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { getLabTitle } from '../../base/store/chapters.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { useWorkVersion } from '../../base/store/watch-saved-work.ts'
import { useStore } from '../../create-store.ts'
import { finishedRunCache } from './finished-runs.ts'
import { formatRunTimestamp, RunListColumns } from './RunListColumns.tsx'
import { replaceVariantInTitle, stripVariantFromTitle } from './run-title.ts'
import { openPastRun } from './saved-runs.ts'
import './runs.css'

const initialCount = 20

/**
 * Lists the open lab's saved runs that are not in memory, such as those from another day or window.
 */
export function EarlierRunList() {
  const { runs } = useStore(finishedRunCache.store, (state) => state)
  const past = usePastRuns(finishedRunCache.lab, runs.length)
  const [shown, setShown] = useState(initialCount)
  const inMemory = new Set(runs.map(({ result }) => result.fingerprint))
  const earlier = past.filter(({ fingerprint }) => !inMemory.has(fingerprint))
  if (earlier.length === 0) return null
  return (
    <section className="earlier" aria-labelledby="earlier-runs">
      <h3 id="earlier-runs">{t('runs.earlier')}</h3>
      <PastRunList runs={earlier.slice(0, shown)} />
      {earlier.length > shown && (
        <Button weight="quiet" onClick={() => setShown(shown + 100)}>
          {t('runs.more', { count: earlier.length - shown })}
        </Button>
      )}
    </section>
  )
}

/** Lists the most recent runs of all labs. */
export function RecentRunList() {
  const labs = useStore(catalogueStore, ({ catalogue }) => catalogue?.labs)
  const isDeleted = (lab: string): boolean =>
    !lab.startsWith(challengeLabPrefix) && !labs?.some(({ id }) => id === lab)
  const past = usePastRuns(null, 0, 5).filter(({ lab }) => !isDeleted(lab))
  if (past.length === 0) return null
  return (
    <section className="last-runs" aria-labelledby="last-runs">
      <h2 id="last-runs">{t('runs.recentRuns')}</h2>
      <PastRunList runs={past} withLab />
    </section>
  )
}

/** Reloads the runs whenever `changes` changes. */
function usePastRuns(lab: string | null, changes: number, limit?: number): readonly PastRun[] {
  const [runs, setRuns] = useState<readonly PastRun[]>([])
  const version = useWorkVersion('runs')
  useEffect(() => {
    let isCurrent = true
    const request = {
      ...(lab === null ? {} : { lab }),
      ...(limit === undefined ? {} : { most: limit }),
    }
    getRpcClient()
      .pastRuns(request)
      .then((response) => isCurrent && setRuns(response.runs), showError)
    return () => {
      isCurrent = false
    }
  }, [lab, changes, limit, version])
  return runs
}

function PastRunList({ runs, withLab }: { runs: readonly PastRun[]; withLab?: boolean }) {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  return (
    <ul className="past">
      {runs.map((run) => {
        const variant = getVariant(run)
        const lab = catalogue?.labs.find(({ id }) => id === run.lab)
        const label = getVariantLabel(variant, '', lab)
        const title = replaceVariantInTitle(run.title, variant, label)
        return (
          <li key={run.at}>
            <button
              type="button"
              className="kept-name"
              onClick={() => openPastRun({ ...run, title })}
            >
              <span className="cut" title={title}>
                {withLab && `${getLabTitle(catalogue, run.lab)} `}
                <span className={withLab ? 'hidden-text' : undefined}>
                  {stripVariantFromTitle(title, label)}
                </span>
              </span>
              <RunListColumns {...run} variant={label} when={formatRunTimestamp(run.at)} />
            </button>
          </li>
        )
      })}
    </ul>
  )
}

/**
 * The user's code is stored as edits to a built-in variant, so only the title shows that a run used
 * it.
 */
const getVariant = ({ title, variant }: PastRun): string =>
  stripVariantFromTitle(title, userVariant) === title ? variant : userVariant
