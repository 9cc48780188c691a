import type { ChallengeSummary } from '../../../app/contract/challenges.ts'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalogue.ts'
import { labStore } from '../../base/store/lab.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { useStore } from '../../create-store.ts'
import { LabProgressDot } from './LabGrid.tsx'

function getProgress({ stages, passedStages }: ChallengeSummary): 'new' | 'run' | 'passed' {
  if (passedStages === 0) return 'new'
  return passedStages < stages ? 'run' : 'passed'
}

/** The chapter of design challenges, with the stage that the user has reached in each. */
export function ChallengeList({ onChoose }: { onChoose?: () => void }) {
  const challenges = useStore(catalogueStore, ({ catalogue }) => catalogue?.challenges)
  const openLabId = useStore(labStore, (state) => state.id)
  if (challenges === undefined) return null
  return (
    <nav className="lab-grid challenge-list" aria-label={t('challenge.chapter')}>
      <h3>
        {t('challenge.chapter')} <span className="num">{t('challenge.chapterHelp')}</span>
      </h3>
      <ul>
        {challenges.map((challenge) => {
          const { lab, title, summary, stages, passedStages } = challenge
          return (
            <li key={lab}>
              <a
                href={formatLabUrlHash({ lab })}
                title={summary}
                aria-current={lab === openLabId ? 'page' : undefined}
                onClick={onChoose}
              >
                <LabProgressDot progress={getProgress(challenge)} />
                <span>{title}</span>{' '}
                <small className="num dim">
                  {t('challenge.stageOf', { stage: Math.min(passedStages + 1, stages), stages })}
                </small>
              </a>
            </li>
          )
        })}
      </ul>
    </nav>
  )
}
