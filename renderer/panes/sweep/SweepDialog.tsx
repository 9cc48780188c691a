import { useEffect } from 'react'
import type {
  ShrunkViolation,
  SweepMode,
  SweepResult,
  SweepViolation,
} from '../../../app/model/protocol/sweep-types.ts'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { stripCodeSpans } from '../../base/controls/code-spans.ts'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { NumberField } from '../../base/controls/NumberField.tsx'
import { SegmentedControl } from '../../base/controls/SegmentedControl.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { getActiveDescription } from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'
import { usePlannedFaults } from '../../workspace/run-settings/Faults.tsx'
import { formatFaultDescription } from '../../workspace/run-settings/fault-descriptions.ts'
import { getNextRunRequest } from '../../workspace/run-settings/start-and-stop-run.ts'
import { SweepCoverageReport } from './SweepCoverage.tsx'
import { SweepWarnings } from './SweepWarnings.tsx'
import { formatSweepProgressText, formatSweepSummary } from './status-text.ts'
import {
  openSweepViolation,
  resetSweep,
  setSweepMode,
  startCurrentSweep,
  stopCurrentSweep,
  sweepMatchesRun,
  sweepStore,
  updateSweepOptions,
} from './sweep-store.ts'
import './sweep.css'

const getModeOptions = (): readonly { value: SweepMode; label: string; about: string }[] => [
  {
    value: 'crash-points',
    label: t('search.crashes'),
    about: t('search.crashesHelp'),
  },
  {
    value: 'messages',
    label: t('search.messages'),
    about: t('search.messagesHelp'),
  },
  {
    value: 'orders',
    label: t('search.reordering'),
    about: t('search.reorderingHelp'),
  },
  { value: 'mix', label: t('search.mix'), about: t('search.mixHelp') },
  { value: 'clocks', label: t('search.clocks'), about: t('search.clocksHelp') },
  { value: 'seeds', label: t('search.seeds'), about: t('search.seedsHelp') },
]

/** The dialog that searches for a schedule under which a check fails. */
export function SweepDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  const lab = useStore(labStore, ({ contents }) => contents?.summary.id ?? null)
  useEffect(() => resetSweep, [lab])
  return (
    <Dialog open={open} onClose={onClose} title={t('search.title')} className="search-dialog">
      <SweepForm />
      <Outcome />
    </Dialog>
  )
}

function SweepForm() {
  const { choices, phase } = useStore(sweepStore, (state) => state)
  const description = useStore(labStore, getActiveDescription)
  const variant = useStore(labStore, (state) => state.variant)
  const settings = useStore(runSettingsStore, (state) => state)
  const { mode } = choices
  const hasFaults = usePlannedFaults().length > 0
  const busy = phase === 'searching'
  const scenario = description?.scenarios.find(({ id }) => id === settings.scenario)
  const isBounded = mode === 'messages' || mode === 'orders' || mode === 'mix'
  return (
    <form
      className="search-form"
      onSubmit={(event) => {
        event.preventDefault()
        if (busy) stopCurrentSweep()
        else void startCurrentSweep()
      }}
    >
      <p className="dim">
        {t.rich('search.description', {
          code: () => <b>{getVariantLabel(variant)}</b>,
          scenario: scenario?.title ?? settings.scenario,
          faults: hasFaults ? (mode === 'seeds' ? 'own' : 'other') : 'none',
        })}
      </p>
      <SegmentedControl
        label={t('search.strategy')}
        value={mode}
        options={getModeOptions()}
        onChange={setSweepMode}
      />
      <p className="dim">{getModeOptions().find(({ value }) => value === mode)?.about}</p>
      <div className="search-fields">
        <Field name={t('search.seeds')} option="seeds" max={1_000_000} />
        {isBounded && <Field name={t('search.faultsPerRun')} option="bound" max={8} width={2} />}
        {isBounded && (
          <Field
            name={mode === 'orders' ? t('search.maximumWait') : t('search.delay')}
            option="delayMs"
            max={3_600_000}
            unit="ms"
          />
        )}
        <Field name={t('search.maximumRuns')} option="max" max={10_000_000} />
      </div>
      {mode !== 'seeds' && <Services known={description?.services ?? []} />}
      <div className="search-go">
        <Button
          type="submit"
          weight="primary"
          icon={busy ? 'stop' : 'hunt'}
          data-first-focus
          disabled={scenario === undefined}
        >
          {busy ? t('search.stop') : t('search.search')}
        </Button>
        <Progress />
      </div>
    </form>
  )
}

function Field(props: {
  name: string
  option: 'seeds' | 'bound' | 'delayMs' | 'max'
  max: number
  width?: number
  unit?: string
}) {
  const value = useStore(sweepStore, ({ choices }) => choices[props.option])
  return (
    <span className="search-field">
      <span aria-hidden="true">{props.name}</span>
      <NumberField
        label={props.name}
        value={value}
        min={1}
        max={props.max}
        unit={props.unit}
        isInteger
        width={props.width ?? 6}
        onChange={(changed) => updateSweepOptions({ [props.option]: changed })}
      />
      {props.unit && <span className="unit">{props.unit}</span>}
    </span>
  )
}

function Services({ known }: { known: readonly string[] }) {
  const chosen = useStore(sweepStore, ({ choices }) => choices.services)
  const toggle = (name: string) =>
    updateSweepOptions({
      services: chosen.includes(name)
        ? chosen.filter((other) => other !== name)
        : [...chosen, name],
    })
  return (
    <fieldset className="search-services">
      <legend>{t('search.limitToServices')}</legend>
      {known.map((name) => (
        <label key={name}>
          <input type="checkbox" checked={chosen.includes(name)} onChange={() => toggle(name)} />
          <code>{name}</code>
        </label>
      ))}
      {chosen.length === 0 && <span className="dim">{t('search.limitToServicesHint')}</span>}
    </fieldset>
  )
}

function Progress() {
  const { phase, progress, startedMs } = useStore(sweepStore, (state) => state)
  if (phase !== 'searching') return null
  const share = progress === null ? 0 : progress.reducing ? 1 : progress.done / progress.total
  return (
    <>
      <progress aria-label={t('search.search')} max={1} value={share} />
      <span className="num" role="status">
        {formatSweepProgressText(progress, performance.now() - startedMs)}
      </span>
    </>
  )
}

function Outcome() {
  const { phase, result, problem, request } = useStore(sweepStore, (state) => state)
  // Rerenders when the inputs of the next run change.
  useStore(labStore, (state) => state)
  useStore(runSettingsStore, (state) => state)
  if (phase !== 'done') return null
  if (problem !== null && (result === null || result.schedules === 0)) {
    return (
      <p className="search-problem">
        <CodeText text={problem} />
      </p>
    )
  }
  if (result === null || request === null) return null
  return (
    <section className="search-outcome" aria-label={t('search.results')}>
      {!sweepMatchesRun(request, getNextRunRequest({ withInputs: false })) && (
        <p className="dim">
          {t.rich('search.resultsOutdated', {
            code: () => <b>{getVariantLabel(request.variant, request.scenario)}</b>,
          })}
        </p>
      )}
      {formatSweepSummary(request.mode, result).map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      {problem !== null && (
        <p className="search-problem">
          <CodeText text={problem} />
        </p>
      )}
      {result.races?.untested && (
        <p className="untested-races" lang="en">
          {result.races.untested.message}
        </p>
      )}
      <Findings result={result} />
      <SweepWarnings result={result} />
      <SweepCoverageReport mode={request.mode} result={result} />
    </section>
  )
}

const getScheduleKey = ({ seed, faults }: SweepViolation) => JSON.stringify([seed, faults])

function Findings({ result }: { result: SweepResult }) {
  const found = result.examples.map(
    (example) => result.shrunk.find(({ check }) => check === example.check) ?? example,
  )
  return (
    <ul className="search-findings">
      {found.map((finding, at) => (
        <Finding
          key={finding.check}
          violation={finding}
          times={result.byCheck[finding.check] ?? 0}
          isSame={at > 0 && getScheduleKey(finding) === getScheduleKey(found[at - 1]!)}
        />
      ))}
    </ul>
  )
}

/**
 * Shows a failed check and the schedule that caused it. `isSame` is true if the previous finding
 * has the same schedule.
 */
function Finding(props: {
  violation: SweepViolation | ShrunkViolation
  times: number
  isSame: boolean
}) {
  const { violation, times, isSame } = props
  const { check, because, seed, faults } = violation
  return (
    <li>
      <div className="finding-head">
        <strong className="fail">
          ✗ <CodeText text={check} />
        </strong>
        <span className="dim num">{t('search.times', { times })}</span>
        <span className="grow" />
        <Button
          icon="play"
          aria-label={t('search.openCheck', { check: stripCodeSpans(check) })}
          onClick={() => openSweepViolation(violation)}
        >
          {t('search.open')}
        </Button>
      </div>
      <p>
        <CodeText text={because} />
        {isSame && <span className="dim">{t('search.inSameRun')}</span>}
      </p>
      {!isSame && (
        <>
          <ul>
            {faults.map((fault) => (
              <li key={formatFaultDescription(fault)}>{formatFaultDescription(fault)}</li>
            ))}
            {faults.length === 0 && <li>{t('search.failsWithoutFaults')}</li>}
          </ul>
          <p className="dim num">
            {t('search.seed', { seed })}
            {'tries' in violation && violation.tries > 0 && `, ${formatShrinkResult(violation)}`}
          </p>
        </>
      )}
    </li>
  )
}

function formatShrinkResult({ faults, from, tries }: ShrunkViolation): string {
  if (faults.length === from) return t('search.noSmallerCase', { tries })
  return t('search.minimized', { tries, left: faults.length, from })
}
