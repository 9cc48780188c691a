import { useEffect, useRef, useState } from 'react'
import { describeRunDivergence } from '../../../app/analysis/compare/format-diff.ts'
import { isRealTimeHost } from '../../../app/model/protocol/run-types.ts'
import { formatShortcut, useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { SegmentedControl } from '../../base/controls/SegmentedControl.tsx'
import { t } from '../../base/i18n/translate.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { useStore } from '../../create-store.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { EmptyRunHint } from '../../workspace/run-history/EmptyRunHint.tsx'
import { getRunNotReproducibleMessage } from '../../workspace/run-settings/not-reproducible-notice.ts'
import { AlignedEventList } from './AlignedEventList.tsx'
import { CostComparisonTable } from './CostTable.tsx'
import { runComparison } from './comparison-store.ts'
import { listRunSettingDifferences, type RunDiff } from './compute-comparison.ts'
import { endComparison } from './end-comparison.ts'
import { RunOutcomeTables } from './RunOutcomes.tsx'
import { CompareWithVariantButtons, ComparisonTargetPicker } from './RunPicker.tsx'
import { getComparedRunNames } from './run-labels.ts'
import './compare.css'

type Section = 'outcomes' | 'events' | 'costs'

/** Compares the current run with another: their outcomes, aligned events, and counters. */
export function RunComparisonPane() {
  const { diff } = useStore(runComparison.store, (state) => state)
  useEffect(() => runComparison.follow(), [])
  const pane = useRef<HTMLElement>(null)
  // Some buttons replace the content that they are part of, which would lose the focus.
  const keepFocus = () => pane.current?.focus({ preventScroll: true })
  const onEnd = () => {
    endComparison()
    keepFocus()
  }
  return (
    <section ref={pane} tabIndex={-1} className="col" aria-label={t('compare.comparison')}>
      {diff === null ? (
        <ComparisonPlaceholder onEnd={onEnd} keepFocus={keepFocus} />
      ) : (
        <ComparisonResult diff={diff} onEnd={onEnd} keepFocus={keepFocus} />
      )}
    </section>
  )
}

/** Shows the comparison's progress, or explains how to start one. */
function ComparisonPlaceholder({ onEnd, keepFocus }: { onEnd: () => void; keepFocus: () => void }) {
  const { phase, problem, choice } = useStore(runComparison.store, (state) => state)
  const run = useRun((state) => state.phase)
  const isMeasured = useRun(({ result }) => isRealTimeHost(result?.host))
  if (phase === 'running' || phase === 'aligning') {
    return (
      <EmptyState>
        <p role="status">
          {phase === 'aligning'
            ? t('compare.aligningEvents')
            : t('compare.runningVariant', {
                variant:
                  choice?.kind === 'variant'
                    ? getVariantLabel(choice.variant)
                    : t('compare.unnamedVariant'),
              })}
        </p>
        <p>
          <Button icon="stop" onClick={onEnd}>
            {t('compare.stopComparing')}
          </Button>
        </p>
      </EmptyState>
    )
  }
  if (run === 'idle' || run === 'starting' || run === 'running') {
    return (
      <EmptyState>
        <p>{t('compare.empty')}</p>
        {run === 'idle' && (
          <EmptyRunHint>
            {t('compare.runFirst', { keys: formatShortcut('run') ?? '' })}
          </EmptyRunHint>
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
      {phase === 'failed' && (
        <p className="compare-problem">
          <CodeText text={problem ?? ''} />
        </p>
      )}
      {phase === 'same' && <p>{t('compare.sameCodeNotice')}</p>}
      <p>{t('compare.chooseRunHelp')}</p>
      <CompareWithVariantButtons onChoose={keepFocus} />
    </EmptyState>
  )
}

function ComparisonResult(props: { diff: RunDiff; onEnd: () => void; keepFocus: () => void }) {
  const { diff, onEnd, keepFocus } = props
  const [section, setSection] = useState<Section>('outcomes')
  const inEventsSection = (move: () => void) => () => {
    setSection('events')
    move()
  }
  const moves = {
    'first-difference': inEventsSection(() => runComparison.goToDivergence()),
    'next-difference': inEventsSection(() => runComparison.goToDifference(1)),
    'previous-difference': inEventsSection(() => runComparison.goToDifference(-1)),
  }
  useCommandHandlers(moves)
  const otherDifferences = listRunSettingDifferences(diff.a.spec, diff.b.spec)
  const names = getComparedRunNames(diff)
  return (
    <>
      <div className="compare-head">
        <ComparisonTargetPicker />
        <SegmentedControl
          label={t('compare.section')}
          value={section}
          onChange={setSection}
          options={[
            { value: 'outcomes', label: t('compare.outcomes') },
            { value: 'events', label: t('compare.events') },
            { value: 'costs', label: t('compare.costs') },
          ]}
        />
        <span className="grow" />
        <Button icon="cross" data-picture="none" onClick={onEnd}>
          {t('compare.stopComparing')}
        </Button>
      </div>
      {otherDifferences.length > 0 && (
        <p className="compare-message dim">
          {t('compare.otherDifferences', { others: otherDifferences.join(', ') })}
        </p>
      )}
      {section === 'events' && (
        <DivergenceSummary
          diff={diff}
          onNavigate={moves['first-difference']}
          onRequest={() => runComparison.selectLine(diff.firstRequestDifference)}
        />
      )}
      <div className="rest">
        {section === 'outcomes' ? (
          <RunOutcomeTables
            diff={diff}
            names={names}
            onSeek={(line) => {
              inEventsSection(() => runComparison.selectLine(line))()
              keepFocus()
            }}
          />
        ) : section === 'events' ? (
          <AlignedEventList
            diff={diff}
            names={names}
            navigation={<DifferenceNavigation diff={diff} moves={moves} />}
          />
        ) : (
          <CostComparisonTable diff={diff} names={names} />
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
  const showsTimers = useStore(runComparison.store, (state) => state.showsTimers)
  const differ = changed + onlyA + onlyB - (showsTimers ? 0 : diff.timerLines.differing)
  return (
    <>
      <span className="dim num compare-count" role="status">
        {differ === 0 ? t('compare.noDifferences') : t('compare.differenceCount', { differ })}
      </span>
      <IconButton
        icon="previous"
        label={t('compare.previousDifference')}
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
  const { alignment, divergence, firstRequestDifference } = diff
  const names = getComparedRunNames(diff)
  return (
    <p className="compare-message">
      {describeRunDivergence(alignment, divergence, names)}{' '}
      {divergence !== null && (
        <button type="button" className="link" onClick={onNavigate}>
          {t('compare.goToEvent')}
          <Icon name="jump" size={12} />
        </button>
      )}
      {firstRequestDifference > alignment.nextDifferingLine(-1) && (
        <>
          {' '}
          <button type="button" className="link" onClick={onRequest}>
            {t('compare.firstDifferenceInRequest')}
            <Icon name="jump" size={12} />
          </button>
        </>
      )}
    </p>
  )
}
