import { useState } from 'react'
import type { ChallengeContents } from '../../../app/contract/challenges.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { BriefText } from './BriefText.tsx'
import { ReferenceDesign } from './ReferenceDesign.tsx'

/** Reveals the hints of a stage one at a time, and offers its reference design. */
export function StageHelp({ challenge, stage }: { challenge: ChallengeContents; stage: number }) {
  const { hints } = challenge.spec.stages[stage - 1]!
  const [shown, setShown] = useState(1)
  const [isRevealed, setRevealed] = useState(false)
  return (
    <>
      <details>
        <summary>{t('challenge.hints')}</summary>
        <div aria-live="polite">
          <BriefText
            markdown={hints
              .slice(0, shown)
              .map((hint, index) => `${index + 1}. ${hint}`)
              .join('\n')}
          />
        </div>
        <p>
          {/* The button stays, so that it keeps the keyboard focus. */}
          <Button onClick={() => setShown((shown % hints.length) + 1)}>
            {shown < hints.length ? t('challenge.nextHint') : t('challenge.fewerHints')}
          </Button>
        </p>
      </details>
      <details onToggle={({ currentTarget }) => setRevealed(currentTarget.open)}>
        <summary>{t('challenge.revealReference')}</summary>
        {isRevealed && (
          <div className="revealed-reference">
            <ReferenceDesign challenge={challenge} stage={stage} />
          </div>
        )}
      </details>
    </>
  )
}
