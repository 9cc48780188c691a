import { useEffect, useState } from 'react'
import { describeRunDivergence } from '../../app/compare/format-diff.ts'
import { formatShortcut, useCommandHandlers } from '../commands/command-registry.ts'
import { Button, IconButton } from '../controls/Button.tsx'
import { EmptyState } from '../controls/EmptyState.tsx'
import { Icon } from '../controls/Icon.tsx'
import { SegmentedControl } from '../controls/SegmentedControl.tsx'
import { useStore } from '../create-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { getRunNotReproducibleMessage } from '../run-settings/not-reproducible-notice.ts'
import { AlignedEventList } from './AlignedEventList.tsx'
import { CheckComparisonTable } from './CheckTable.tsx'
import { CostComparisonTable } from './CostTable.tsx'
import { runComparison } from './comparison-store.ts'
import { listRunSettingDifferences, type RunDiff } from './compute-comparison.ts'
import { CompareWithVariantButtons, ComparisonTargetPicker } from './RunPicker.tsx'
import { getComparedRunNames } from './run-labels.ts'
import './compare.css'

type Section = 'events' | 'costs' | 'checks'

/**
 * Compares the current run with another: the point of divergence, aligned traces, costs, and
 * checks.
 */
export function RunComparisonPane() {
  const { diff } = useStore(runComparison.store, (state) => state)
  useEffect(() => runComparison.follow(), [])
  return (
    <section className="col" aria-label={t('compare.comparison')}>
      {diff === null ? <ComparisonPlaceholder /> : <ComparisonResult diff={diff} />}
    </section>
  )
}

/** Shows the comparison's progress, or explains how to start one. */
function ComparisonPlaceholder() {
  const { phase, problem, choice } = useStore(runComparison.store, (state) => state)
  const run = useRun((state) => state.phase)
  const isMeasured = useRun(({ result }) => result?.host === 'threads')
  if (phase === 'running' || phase === 'aligning') {
    return (
      <EmptyState>
        <p role="status">
          {phase === 'aligning'
            ? t('compare.layingTheEventsOf')
            : t('compare.runningOnTheSame', {
                variant: choice?.kind === 'variant' ? choice.variant : t('compare.it'),
              })}
        </p>
        <p>
          <Button icon="stop" onClick={() => runComparison.choose(null)}>
            {t('compare.stopComparing')}
          </Button>
        </p>
      </EmptyState>
    )
  }
  if (run === 'idle' || run === 'starting' || run === 'running') {
    return (
      <EmptyState>
        <p>{t('compare.twoRunsOfOne')}</p>
        {run === 'idle' && (
          <p>{t('compare.pressRunThen', { keys: formatShortcut('run') ?? '' })}</p>
        )}
      </EmptyState>
    )
  }
  if (isMeasured) {
    return (
      <EmptyState>
        <p>{getRunNotReproducibleMessage()}</p>
      </EmptyState>
    )
  }
  return (
    <EmptyState>
      {phase === 'failed' && <p className="compare-problem">{problem}</p>}
      {phase === 'same' && <p>{t('compare.theShownRunIs')}</p>}
      <p>{t('compare.chooseWhatTheShown')}</p>
      <CompareWithVariantButtons />
    </EmptyState>
  )
}

function ComparisonResult({ diff }: { diff: RunDiff }) {
  const [section, setSection] = useState<Section>('events')
  const inEventsSection = (move: () => void) => () => {
    setSection('events')
    move()
  }
  const moves = {
    parting: inEventsSection(() => runComparison.goToDivergence()),
    'next-difference': inEventsSection(() => runComparison.goToDifference(1)),
    'previous-difference': inEventsSection(() => runComparison.goToDifference(-1)),
  }
  useCommandHandlers(moves)
  const names = getComparedRunNames(diff)
  return (
    <>
      <div className="log-bar compare-head">
        <ComparisonTargetPicker />
        <SegmentedControl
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
        <DifferenceNavigation diff={diff} moves={moves} />
      </div>
      <DivergenceSummary
        diff={diff}
        onNavigate={moves.parting}
        onRequest={inEventsSection(() => runComparison.selectLine(diff.firstRequestDifference))}
      />
      <div className="rest">
        {section === 'events' ? (
          <AlignedEventList diff={diff} names={names} />
        ) : section === 'costs' ? (
          <CostComparisonTable diff={diff} names={names} />
        ) : (
          <CheckComparisonTable
            diff={diff}
            names={names}
            onSeek={(line) => inEventsSection(() => runComparison.selectLine(line))()}
          />
        )}
      </div>
    </>
  )
}

/** Shows the number of differing events, with buttons to step through them. */
function DifferenceNavigation(props: {
  diff: RunDiff
  moves: Record<'next-difference' | 'previous-difference', () => void>
}) {
  const { diff, moves } = props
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
function DivergenceSummary(props: {
  diff: RunDiff
  onNavigate: () => void
  onRequest: () => void
}) {
  const { diff, onNavigate, onRequest } = props
  const { alignment, divergence, firstRequestDifference, a, b } = diff
  const names = getComparedRunNames(diff)
  const otherDifferences = listRunSettingDifferences(a.spec, b.spec)
  return (
    <p className="compare-parting">
      {describeRunDivergence(alignment, divergence, names)}{' '}
      {divergence !== null && (
        <button type="button" className="link" onClick={onNavigate}>
          {t('compare.goThere')}
          <Icon name="jump" size={12} />
        </button>
      )}
      {firstRequestDifference > alignment.nextDifferingLine(-1) && (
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
