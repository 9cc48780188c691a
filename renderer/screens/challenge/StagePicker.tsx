import type { ChallengeContents } from '../../../app/contract/challenges.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import {
  type ChallengeProgress,
  findEarlierPassVersion,
  selectStage,
  useSelectedStage,
} from './challenge-store.ts'

/** Selects a stage, and marks those that the user has passed. */
export function StagePicker(props: {
  challenge: ChallengeContents
  progress: ChallengeProgress | undefined
}) {
  const { challenge, progress } = props
  const { passedStages = 0, results = [] } = progress ?? {}
  const selected = useSelectedStage(challenge.id)
  return (
    <fieldset className="stage-picker" aria-label={t('challenge.stages')}>
      {challenge.spec.stages.map((_, index) => {
        const stage = index + 1
        const isPassed = stage <= passedStages
        const version = findEarlierPassVersion(results, stage)
        const isProvisional =
          isPassed && !results.some((one) => one.passed && one.complete && one.stage >= stage)
        const pass =
          version === undefined
            ? t('challenge.passed', { stage })
            : t('challenge.passedUnder', { stage, version })
        const label = isProvisional ? `${pass} (${t('postgres.provisional')})` : pass
        return (
          <Button
            key={stage}
            {...(isPassed && { icon: 'check', 'aria-label': label, title: label })}
            aria-pressed={stage === selected}
            onClick={() => selectStage(stage)}
          >
            {t('challenge.stage', { stage })}
            {version !== undefined && (
              <span className="dim">{t('challenge.version', { version })}</span>
            )}
            {isProvisional && stage === selected && (
              <span className="dim">{t('postgres.provisional')}</span>
            )}
          </Button>
        )
      })}
    </fieldset>
  )
}
