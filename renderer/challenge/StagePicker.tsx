import type { ChallengeContents } from '../../app/contract/challenges.ts'
import { Button } from '../controls/Button.tsx'
import { t } from '../i18n/translate.ts'
import { selectStage, useSelectedStage } from './challenge-store.ts'

/** Selects a stage, and marks those that the user has passed. */
export function StagePicker(props: { challenge: ChallengeContents; passedStages: number }) {
  const { challenge, passedStages } = props
  const selected = useSelectedStage(challenge.id)
  return (
    <fieldset className="stage-picker" aria-label={t('challenge.stages')}>
      {challenge.spec.stages.map((_, index) => {
        const stage = index + 1
        const isPassed = stage <= passedStages
        return (
          <Button
            key={stage}
            {...(isPassed && { icon: 'check', 'aria-label': t('challenge.passed', { stage }) })}
            aria-pressed={stage === selected}
            onClick={() => selectStage(stage)}
          >
            {t('challenge.stage', { stage })}
          </Button>
        )
      })}
    </fieldset>
  )
}
