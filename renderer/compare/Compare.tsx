import { useEffect, useState } from 'react'
import { partingText } from '../../app/compare/format-diff.ts'
import { formatShortcut, useActions } from '../commands/command-registry.ts'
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
import { type RunDiff, scheduleDifferences } from './compute-comparison.ts'
import { Events } from './Events.tsx'
import { ChooseOther, VariantButtons } from './RunPicker.tsx'
import { namesOf } from './run-labels.ts'
import './compare.css'

type Section = 'events' | 'costs' | 'checks'

/**
 * Compares the current run with another: the point of divergence, aligned traces, costs, and
 * checks.
 */
export function Compare() {
  const { found: diff } = useStore(comparison.store, (state) => state)
  useEffect(() => comparison.follow(), [])
  return (
    <section className="col" aria-label={t('compare.comparison')}>
      {diff === null ? <ComparisonPlaceholder /> : <ComparisonResult found={diff} />}
    </section>
  )
}

/** Shows the comparison's progress, or explains how to start one. */
function ComparisonPlaceholder() {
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
        {run === 'idle' && (
          <p>{t('compare.pressRunThen', { keys: formatShortcut('run') ?? '' })}</p>
        )}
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

function ComparisonResult({ found: diff }: { found: RunDiff }) {
  const [section, setSection] = useState<Section>('events')
  const inEventsSection = (move: () => void) => () => {
    setSection('events')
    move()
  }
  const moves = {
    parting: inEventsSection(() => comparison.goToParting()),
    'next-difference': inEventsSection(() => comparison.goToDifference(1)),
    'previous-difference': inEventsSection(() => comparison.goToDifference(-1)),
  }
  useActions(moves)
  const names = namesOf(diff)
  return (
    <>
      <div className="log-bar compare-head">
        <ChooseOther />
        <Segments
          label={t('compare.partOfTheComparison')}
          value={section}
          onChange={setSection}
          options={[
            { value: 'events', label: t('compare.events') },
            { value: 'costs', label: t('compare.costs') },
            { value: 'checks', label: t('compare.checks') },
          ]}
        />
        <span className="grow" />
        <DifferenceNavigation found={diff} moves={moves} />
      </div>
      <DivergenceSummary
        found={diff}
        onGo={moves.parting}
        onRequest={inEventsSection(() => comparison.go(diff.requestParting))}
      />
      <div className="rest">
        {section === 'events' ? (
          <Events found={diff} names={names} />
        ) : section === 'costs' ? (
          <CostTable found={diff} names={names} />
        ) : (
          <CheckTable
            found={diff}
            names={names}
            onSeek={(line) => inEventsSection(() => comparison.go(line))()}
          />
        )}
      </div>
    </>
  )
}

/** Shows the number of differing events, with buttons to step through them. */
function DifferenceNavigation(props: {
  found: RunDiff
  moves: Record<'next-difference' | 'previous-difference', () => void>
}) {
  const { found: diff, moves } = props
  const { changed, onlyA, onlyB } = diff.alignment.counts
  const differ = changed + onlyA + onlyB
  return (
    <>
      <span className="dim num compare-count" role="status">
        {differ === 0 ? t('compare.nothingDiffers') : t('compare.differ', { differ })}
      </span>
      <IconButton
        icon="previous"
        label={t('compare.differenceBefore')}
        keys={formatShortcut('previous-difference')}
        disabled={differ === 0}
        onClick={moves['previous-difference']}
      />
      <IconButton
        icon="next"
        label={t('compare.nextDifference')}
        keys={formatShortcut('next-difference')}
        disabled={differ === 0}
        onClick={moves['next-difference']}
      />
    </>
  )
}

/** Describes where the runs diverge and links to that event. */
function DivergenceSummary(props: { found: RunDiff; onGo: () => void; onRequest: () => void }) {
  const { found: diff, onGo, onRequest } = props
  const { alignment, divergence, requestParting, a, b } = diff
  const names = namesOf(diff)
  const otherDifferences = scheduleDifferences(a.spec, b.spec)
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
      {otherDifferences.length > 0 && (
        <span className="dim">
          {' '}
          {t('compare.bHasNotOnly', { others: otherDifferences.join(', ') })}
        </span>
      )}
    </p>
  )
}
