import { type ReactNode, useEffect, useRef } from 'react'
import {
  formatStageOverview,
  formatTrials,
  splitRequirements,
} from '../../../app/challenge/format-brief.ts'
import type { ChallengeContents } from '../../../app/contract/challenges.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { BriefText, QuestionList } from './BriefText.tsx'
import type { ChallengeProgress } from './challenge-store.ts'
import { replaceDesign } from './design-edits.ts'
import { EstimateForm } from './EstimateForm.tsx'
import { StageHelp } from './StageHelp.tsx'

/** Opens with the product and the current stage. The details are in collapsed sections. */
export function Brief(props: {
  challenge: ChallengeContents
  stage: number
  progress: ChallengeProgress | undefined
  stagePicker: ReactNode
}) {
  const { challenge, stage, progress, stagePicker } = props
  const { spec } = challenge
  const { product, sections } = splitRequirements(challenge.requirements)
  const previous = challenge.references[stage - 2]
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    // The button that continues to the next stage disappears with its tab.
    if (stage > 1 && document.activeElement === document.body) heading.current?.focus()
  }, [stage])
  return (
    <>
      <p className="eyebrow">{t('challenge.challenge')}</p>
      <h1 lang="en">{spec.title}</h1>
      <BriefText markdown={product} />
      {stagePicker}
      <h2 ref={heading} tabIndex={-1}>
        {t('challenge.stageTitle', { stage, title: spec.stages[stage - 1]!.title })}
      </h2>
      <BriefText markdown={formatStageOverview(spec, stage)} />
      {previous && (
        <p>
          <Button onClick={() => void replaceDesign(previous).catch(showError)}>
            {t('challenge.startFromReference', { stage: stage - 1 })}
          </Button>
        </p>
      )}
      <StageHelp key={stage} challenge={challenge} stage={stage} />
      <h2>{t('challenge.specification')}</h2>
      {sections.map(({ title, markdown }) => (
        <details key={title} className="brief-requirements">
          <summary lang="en">{title}</summary>
          <BriefText markdown={markdown} />
        </details>
      ))}
      <details>
        <summary>{t('challenge.trials')}</summary>
        <BriefText markdown={formatTrials(spec, stage)} />
      </details>
      <details>
        <summary>{t('challenge.platformRules')}</summary>
        <BriefText markdown={challenge.platformRules} />
      </details>
      <p className="slow-machines">{t('challenge.slowMachines')}</p>
      <h2>{t('challenge.questions')}</h2>
      <QuestionList questions={spec.questions} />
      {progress && (
        <EstimateForm
          key={`estimate-${stage}`}
          challenge={challenge}
          stage={stage}
          saved={progress.estimates.findLast((estimate) => estimate.stage === stage)}
        />
      )}
    </>
  )
}
