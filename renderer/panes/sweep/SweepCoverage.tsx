/** Shows what a sweep did and did not try. */
import type {
  SweepCoverage,
  SweepMode,
  SweepResult,
  SweepSkipReason,
} from '../../../app/model/protocol/sweep-types.ts'
import type { FaultKind } from '../../../app/model/sdk/fault-kinds.ts'
import { t } from '../../base/i18n/translate.ts'

/** A `select` in a message cannot have hyphens in its keys. */
const reasonKeys: ReadonlyMap<SweepSkipReason, string> = new Map([
  ['limit', 'limit'],
  ['stopped', 'stopped'],
  ['not-selected', 'notSelected'],
  ['calls-only', 'callsOnly'],
  ['never-started', 'neverStarted'],
  ['name-taken', 'nameTaken'],
  ['no-alternative', 'noAlternative'],
  ['unused', 'unused'],
])

/** The "Tried" and "Not tried" sections of the sweep dialog. */
export function SweepCoverageReport({ mode, result }: { mode: SweepMode; result: SweepResult }) {
  const { coverage, limited, races } = result
  if (coverage === undefined) return null
  const tried = coverage.targets.filter(({ runs }) => runs > 0)
  return (
    <div className="search-coverage">
      <section aria-label={t('search.tried')}>
        <h3>{t('search.tried')}</h3>
        {describeTried(coverage).map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
        {!!races?.runs && <p>{t('search.coverageRaces', { runs: races.runs })}</p>}
        {races?.search && <p>{t('verdict.raceSearch', { ...races.search })}</p>}
        {tried.length > 0 && (
          <table aria-label={t('search.coverageTargets')}>
            <tbody>
              {tried.map(({ target, runs, points }) => (
                <tr key={target}>
                  <th scope="row">
                    <code>{target}</code>
                  </th>
                  <td className="num">
                    {points === null || coverage.faultsPerRun > 1
                      ? t('search.coverageRuns', { runs })
                      : t('search.coveragePoints', { runs, points })}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </section>
      <section aria-label={t('search.notTried')}>
        <h3>{t('search.notTried')}</h3>
        {races?.untested && <p>{t('search.coverageNoRaces')}</p>}
        {describeNotTried(coverage, limited || mode === 'mix').map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </section>
    </div>
  )
}

function listKinds(kinds: readonly FaultKind[]): string {
  return kinds.map((kind) => t(`faultKinds.${kind}`)).join(', ')
}

function describeTried(coverage: SweepCoverage): string[] {
  const { seeds, faultKinds, faultsPerRun: maxFaults, scenarioFaults } = coverage
  const { tried, requested, first } = seeds
  const sentences = [t('search.coverageSeeds', { tried, requested, first })]
  if (scenarioFaults) sentences.push(t('search.coverageWithScenario'))
  if (faultKinds.tried.length > 0) {
    sentences.push(
      t('search.coverageKinds', { kinds: listKinds(faultKinds.tried), most: maxFaults }),
    )
  }
  return sentences
}

function describeNotTried(coverage: SweepCoverage, isSample: boolean): string[] {
  const { seeds, faultKinds, crashes } = coverage
  const { skippedByLimit, skippedByStop } = coverage.schedules
  const sentences: string[] = []
  for (const [skipReason, reason] of reasonKeys) {
    const skipped = coverage.targets.filter((entry) => entry.skipped === skipReason)
    const targets = skipped.map(({ target }) => target).join(', ')
    if (skipped.length > 0) sentences.push(t('search.coverageSkipped', { targets, reason }))
  }
  if (skippedByLimit === null) {
    if (isSample) sentences.push(t('search.coverageSample'))
  } else if (skippedByLimit > 0)
    sentences.push(t('search.coverageLimit', { count: skippedByLimit }))
  if (skippedByStop === null) sentences.push(t('search.coverageStopUnknown'))
  else if (skippedByStop > 0) sentences.push(t('search.coverageStop', { count: skippedByStop }))
  if (coverage.faultsPerRun > 0 && seeds.tried < seeds.requested) {
    sentences.push(t('search.coverageSeedsSkipped', { count: seeds.requested - seeds.tried }))
  }
  if (!coverage.scenarioFaults) sentences.push(t('search.coverageWithoutScenario'))
  if (faultKinds.notTried.length > 0) {
    sentences.push(t('search.coverageOtherKinds', { kinds: listKinds(faultKinds.notTried) }))
  }
  if (crashes !== null) sentences.push(t('search.coverageOutages', { ms: crashes.restartAfterMs }))
  if (crashes?.points === 'all') sentences.push(t('search.coverageStartup'))
  if (coverage.isTraceTruncated) sentences.push(t('search.coverageTruncated'))
  if (coverage.isRecordIncomplete) sentences.push(t('search.coverageIncomplete'))
  return sentences
}
