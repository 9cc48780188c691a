import { useEffect, useState } from 'react'
import { partingText } from '../../app/compare/format-diff.ts'
import { keysOf, useActions } from '../commands/command-registry.ts'
import { Button, IconButton } from '../controls/Button.tsx'
import { Empty } from '../controls/Empty.tsx'
import { Icon } from '../controls/Icon.tsx'
import { Segments } from '../controls/Segments.tsx'
import { useStore } from '../create-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { measuredReason } from '../run-settings/threads-notice.ts'
import { CheckTable } from './CheckTable.tsx'
import { CostTable } from './CostTable.tsx'
import { comparison } from './comparison-store.ts'
import { type Found, scheduleDifferences } from './compute-comparison.ts'
import { Events } from './Events.tsx'
import { ChooseOther, VariantButtons } from './RunPicker.tsx'
import { namesOf } from './run-labels.ts'
import './compare.css'

type Part = 'events' | 'costs' | 'checks'

/** The shown run beside another: where they part, both traces aligned, costs and checks. */
export function Compare() {
  const { found } = useStore(comparison.store, (state) => state)
  useEffect(() => comparison.follow(), [])
  return (
    <section className="col" aria-label={t('compare.comparison')}>
      {found === null ? <NotYet /> : <Compared found={found} />}
    </section>
  )
}

/** What will appear, and how; or how far it is. */
function NotYet() {
  const { phase, problem, choice } = useStore(comparison.store, (state) => state)
  const run = useRun((state) => state.phase)
  const isMeasured = useRun(({ result }) => result?.host === 'threads')
  if (phase === 'running' || phase === 'aligning') {
    return (
      <Empty>
        <p role="status">
          {phase === 'aligning'
            ? t('compare.layingTheEventsOf')
            : t('compare.runningOnTheSame', {
                variant: choice?.kind === 'variant' ? choice.variant : t('compare.it'),
              })}
        </p>
        <p>
          <Button icon="stop" onClick={() => comparison.choose(null)}>
            {t('compare.stopComparing')}
          </Button>
        </p>
      </Empty>
    )
  }
  if (run === 'idle' || run === 'starting' || run === 'running') {
    return (
      <Empty>
        <p>{t('compare.twoRunsOfOne')}</p>
        {run === 'idle' && <p>{t('compare.pressRunThen', { keys: keysOf('run') ?? '' })}</p>}
      </Empty>
    )
  }
  if (isMeasured) {
    return (
      <Empty>
        <p>{measuredReason()}</p>
      </Empty>
    )
  }
  return (
    <Empty>
      {phase === 'failed' && <p className="compare-problem">{problem}</p>}
      {phase === 'same' && <p>{t('compare.theShownRunIs')}</p>}
      <p>{t('compare.chooseWhatTheShown')}</p>
      <VariantButtons />
    </Empty>
  )
}

function Compared({ found }: { found: Found }) {
  const [part, setPart] = useState<Part>('events')
  const go = (move: () => void) => () => {
    setPart('events')
    move()
  }
  const moves = {
    parting: go(() => comparison.goToParting()),
    'next-difference': go(() => comparison.goToDifference(1)),
    'previous-difference': go(() => comparison.goToDifference(-1)),
  }
  useActions(moves)
  const names = namesOf(found)
  return (
    <>
      <div className="log-bar compare-head">
        <ChooseOther />
        <Segments
          label={t('compare.partOfTheComparison')}
          value={part}
          onChange={setPart}
          options={[
            { value: 'events', label: t('compare.events') },
            { value: 'costs', label: t('compare.costs') },
            { value: 'checks', label: t('compare.checks') },
          ]}
        />
        <span className="grow" />
        <Moves found={found} moves={moves} />
      </div>
      <Parting
        found={found}
        onGo={moves.parting}
        onRequest={go(() => comparison.go(found.requestParting))}
      />
      <div className="rest">
        {part === 'events' ? (
          <Events found={found} names={names} />
        ) : part === 'costs' ? (
          <CostTable found={found} names={names} />
        ) : (
          <CheckTable
            found={found}
            names={names}
            onSeek={(line) => go(() => comparison.go(line))()}
          />
        )}
      </div>
    </>
  )
}

/** How many events differ, and the way from one to the next. */
function Moves(props: {
  found: Found
  moves: Record<'next-difference' | 'previous-difference', () => void>
}) {
  const { found, moves } = props
  const { changed, onlyA, onlyB } = found.alignment.counts
  const differ = changed + onlyA + onlyB
  return (
    <>
      <span className="dim num compare-count" role="status">
        {differ === 0 ? t('compare.nothingDiffers') : t('compare.differ', { differ })}
      </span>
      <IconButton
        icon="previous"
        label={t('compare.differenceBefore')}
        keys={keysOf('previous-difference')}
        disabled={differ === 0}
        onClick={moves['previous-difference']}
      />
      <IconButton
        icon="next"
        label={t('compare.nextDifference')}
        keys={keysOf('next-difference')}
        disabled={differ === 0}
        onClick={moves['next-difference']}
      />
    </>
  )
}

/** Where they part, in a sentence that leads there. */
function Parting(props: { found: Found; onGo: () => void; onRequest: () => void }) {
  const { found, onGo, onRequest } = props
  const { alignment, divergence, requestParting, a, b } = found
  const names = namesOf(found)
  const others = scheduleDifferences(a.spec, b.spec)
  return (
    <p className="compare-parting">
      {partingText(alignment, divergence, names)}{' '}
      {divergence !== null && (
        <button type="button" className="link" onClick={onGo}>
          {t('compare.goThere')}
          <Icon name="jump" size={12} />
        </button>
      )}
      {requestParting > alignment.nextParting(-1) && (
        <>
          {' '}
          <button type="button" className="link" onClick={onRequest}>
            {t('compare.firstInsideARequest')}
            <Icon name="jump" size={12} />
          </button>
        </>
      )}
      {others.length > 0 && (
        <span className="dim"> {t('compare.bHasNotOnly', { others: others.join(', ') })}</span>
      )}
    </p>
  )
}
