import type { Params } from '../../../app/contract/api.ts'
import type { ComparisonResult, MeasuredRun } from '../../../app/protocol/sweep.ts'
import { grouped } from '../../../app/trace/text/format-value.ts'
import { Icon } from '../../controls/Icon.tsx'
import { useStore } from '../../create-store.ts'
import { t } from '../../i18n/translate.ts'
import { showRun } from '../../run-settings/actions.ts'
import { labStore } from '../../store/lab.ts'
import { comparingStore, judgeComparisons, specOf } from './comparisons-store.ts'

/** What the lab claims of several runs side by side: judged when asked, each run to be opened. */
export function Comparisons({ of }: { of: Params<'startRun'> }) {
  const claims = useStore(labStore, ({ contents }) => contents?.summary.description?.comparisons)
  const state = useStore(comparingStore, (one) => one)
  const isAsked = state.of === of
  const results = isAsked ? state.results : null
  if (claims === undefined || claims.length === 0) return null
  return (
    <>
      <h3 className="several-runs">
        {t('checks.overSeveralRuns')}
        {!isAsked && (
          <button type="button" className="link" onClick={() => void judgeComparisons(of)}>
            {t('checks.makeAndCompareThem')}
          </button>
        )}
        {isAsked && results === null && <span className="dim">{t('checks.beingMade')}</span>}
      </h3>
      {isAsked && state.problem && <p className="run-problem">{state.problem}</p>}
      <ul className="checks" aria-label={t('checks.overSeveralRuns')}>
        {claims.map(({ name, runs }) => {
          const result = results?.find((one) => one.name === name)
          return <Claim key={name} {...{ name, runs, result, of }} />
        })}
      </ul>
    </>
  )
}

function signOf(result: ComparisonResult | undefined): ['check' | 'cross' | 'minus', string] {
  if (result?.held) return ['check', 'held']
  return result?.judged ? ['cross', 'failed'] : ['minus', 'not judged']
}

function Claim(props: {
  name: string
  runs: readonly string[]
  result: ComparisonResult | undefined
  of: Params<'startRun'>
}) {
  const { name, runs, result, of } = props
  const [sign, word] = signOf(result)
  return (
    <li className={word.replace(' ', '-')}>
      <span className="check-sign">
        <Icon name={sign} size={14} />
        <span className="hidden-text">{t('checks.verdict', { word })}</span>
      </span>
      <div>
        <b>{name}</b>
        <p>
          {result === undefined && t('checks.compares', { runs: runs.join(', ') })}
          {result?.judged === false && result.because}
          {result?.judged && result.runs.map((run) => <Measured key={run.name} {...{ run, of }} />)}
          {result?.judged && result.unit}
        </p>
      </div>
    </li>
  )
}

/** A run with its number; a press makes it the run that is looked at. */
function Measured({ run, of }: { run: MeasuredRun; of: Params<'startRun'> }) {
  return (
    <>
      {run.name} <b className="num">{grouped(run.value)}</b>{' '}
      <button type="button" className="link" onClick={() => showRun(specOf(of, run), 0)}>
        {t('checks.open')}
        <Icon name="jump" size={12} />
        <span className="hidden-text">{run.name}</span>
      </button>{' '}
    </>
  )
}
