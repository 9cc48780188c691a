import type { ChallengeContents, DesignResult } from '../../../app/contract/challenges.ts'
import { formatInterviewUrlHash } from '../../../app/progress/interview/interview-url.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { Menu, MenuRadioGroup } from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import {
  challengeStore,
  findEarlierPassVersion,
  selectStage,
  useSelectedStage,
} from './model/challenge-store.ts'
import './challenge.css'

function describePass(results: readonly DesignResult[], stage: number, mode: string): string[] {
  const passes = results.filter((result) => result.passed && result.stage >= stage)
  if (passes.length === 0) return []
  const version = findEarlierPassVersion(results, stage)
  const isComplete = passes.some(({ complete }) => complete)
  return [
    t('challenge.passedIn', { mode }),
    ...(version === undefined ? [] : [t('challenge.version', { version })]),
    ...(version === undefined && !isComplete ? [t('challenge.earlierVersion')] : []),
  ]
}

/** Selects a stage, and marks those that the user has passed. */
export function StagePicker({ challenge }: { challenge: ChallengeContents }) {
  const progress = useStore(challengeStore, (state) => state.progress[challenge.id])
  const { passedStages = 0, results = [], boardResults = [] } = progress ?? {}
  const selected = useSelectedStage(challenge.id)
  const options = challenge.spec.stages.map(({ title }, index) => {
    const stage = index + 1
    const about = [
      ...describePass(boardResults, stage, 'board'),
      ...describePass(results, stage, 'code'),
    ].join(' · ')
    return { value: `${stage}`, label: t('challenge.stageTitle', { stage, title }), about }
  })
  const trigger = (
    <Button weight="quiet" className="capsule stage-picker">
      {options.map(({ value }, index) => (
        <i key={value} data-passed={index < passedStages} data-current={index + 1 === selected}>
          {index < passedStages && <Icon name="check" size={11} />}
        </i>
      ))}
      <b>{t('challenge.stageOf', { stage: selected, stages: options.length })}</b>
      <Icon name="down" size={12} />
    </Button>
  )
  return (
    <span className="row">
      <Menu trigger={trigger}>
        <MenuRadioGroup
          value={`${selected}`}
          options={options}
          onChange={(value) => selectStage(Number(value))}
        />
      </Menu>
      <Button
        weight="quiet"
        icon="clock"
        tooltip={t('interview.rehearse')}
        onClick={() => location.assign(formatInterviewUrlHash({ challenge: challenge.id }))}
      >
        {t('interview.link')}
      </Button>
    </span>
  )
}
