import type { DesignRequirement, DesignResult } from '../../../../app/contract/challenges.ts'
import type { ChallengeSpec } from '../../../../app/design/challenge/challenge-types.ts'
import {
  findFirstViolation,
  isMarginal,
} from '../../../../app/design/challenge/format-requirement.ts'
import { deriveStageVerdict } from '../../../../app/judge/verdict.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { CodeText } from '../../../base/controls/CodeText.tsx'
import { t } from '../../../base/i18n/translate.ts'
import type { FileTextsByName } from '../../../base/store/variant-files.ts'
import { RequirementList } from '../../../panes/verdict/VerdictView.tsx'
import { showFailingMoment } from '../model/challenge-store.ts'
import type { Design } from '../model/design.ts'
import { applyBoardNames, formatMachineName } from '../model/label-machine.ts'

interface JudgedDesign {
  readonly lab: string
  readonly design: Design | null
  /** Undefined if the files that were judged are no longer available. */
  readonly code: FileTextsByName | undefined
}

const maxListedMachines = 3

/** Lists the requirements by trial. Failures come first, starting with the earliest. */
export function TrialRequirements({
  spec,
  result,
  ...judged
}: JudgedDesign & { spec: ChallengeSpec; result: DesignResult }) {
  const { requirements } = deriveStageVerdict(result)
  const failures = requirements.filter(({ status }) => status === 'failed')
  const first = findFirstViolation(requirements)
  const sorted = [...new Set([...(first ? [first] : []), ...failures, ...requirements])]
  const trials = [...new Set(sorted.map(({ trial }) => trial))]
  return trials.map((trial) => {
    const title = trial === null ? t('challenge.budget') : (spec.trials[trial]?.title ?? trial)
    const machines = result.usage
      .find((item) => item.trial === trial)
      ?.machines.slice(0, maxListedMachines)
      .map(
        ({ name, utilization }) =>
          `${formatMachineName(name, judged.design)} (${Math.round(utilization * 100)}%)`,
      )
    return (
      <section key={trial} className="requirements">
        <h3>{title}</h3>
        <RequirementList requirements={sorted.filter((item) => item.trial === trial)}>
          {(item) => <Requirement requirement={item} title={title} {...judged} />}
        </RequirementList>
        {machines && (
          <p className="dim">{t('challenge.utilization', { machines: machines.join(', ') })}</p>
        )}
      </section>
    )
  })
}

export function formatValues({ id, status, measured, limit, unit }: DesignRequirement): string {
  if (status === 'not-evaluated' || limit === null) return t('challenge.notEvaluated')
  const format = (value: number): string => {
    if (unit === 'dollars per month') return t('challenge.dollars', { amount: value })
    if (unit === 'violations') return t('challenge.violations', { count: value })
    return [value, unit].join(unit.startsWith('%') ? '' : ' ')
  }
  return t(id === 'latency' ? 'challenge.scenarioMeasurement' : 'challenge.measurement', {
    measured: measured === null ? t('challenge.unbounded') : format(measured),
    limit: unit === 'violations' ? limit : format(limit),
  })
}

/** A skipped trial has one requirement, whose name would only repeat the trial's `title`. */
function Requirement(props: JudgedDesign & { requirement: DesignRequirement; title: string }) {
  const { requirement, title, lab, design, code } = props
  const { name, reason, moment } = requirement
  return (
    <>
      {name !== title && <span lang="en">{name}</span>}
      <p className="num dim">{formatValues(requirement)}</p>
      {isMarginal(requirement) && <p className="dim">{t('challenge.marginal')}</p>}
      {reason !== undefined && (
        <p lang="en">
          <CodeText text={applyBoardNames(design, reason)} />
        </p>
      )}
      {moment && code && (
        <Button icon="jump" onClick={() => showFailingMoment(lab, code, moment, requirement.id)}>
          {t('challenge.showFailure')}
        </Button>
      )}
    </>
  )
}
