import { useEffect, useState } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import type { ChallengeContents } from '../../../app/contract/challenges.ts'
import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Tabs } from '../../base/controls/Tabs.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { showRunView } from '../../base/store/visible-panes.ts'
import { showWindowView } from '../../base/store/window-view.ts'
import { useStore } from '../../create-store.ts'
import { LabProblems } from '../../panes/lesson/LabProblems.tsx'
import { UserNoteEditor } from '../../panes/lesson/UserNoteEditor.tsx'
import { exitLessonFollowMode } from '../../workspace/current-run/lesson-follow-mode.ts'
import { Brief } from './Brief.tsx'
import {
  cancelSubmission,
  challengeStore,
  loadChallengeProgress,
  selectStage,
  submitDesign,
  useSelectedStage,
} from './challenge-store.ts'
import { StagePicker } from './StagePicker.tsx'
import { StageResult } from './StageResult.tsx'
import './challenge.css'

/** Takes the place of the lesson, with the brief and the results of a design challenge. */
export function ChallengePane(props: { contents: LabContents; challenge: ChallengeContents }) {
  const { contents, challenge } = props
  const { id } = challenge
  const [tab, setTab] = useState('brief')
  const stage = useSelectedStage(id)
  const progress = useStore(challengeStore, (state) => state.progress[id])
  const isJudging = useStore(challengeStore, ({ submission }) => submission?.challenge === id)
  useEffect(() => {
    // A brief has no runs of its own that the panes could follow.
    exitLessonFollowMode()
    showRunView('map')
    loadChallengeProgress(id).catch(showError)
  }, [id])
  const canSubmit = progress !== undefined && !contents.needsConsent
  const submit = () => {
    setTab('results')
    void submitDesign(stage)
  }
  useCommandHandlers(canSubmit && !isJudging ? { 'submit-design': submit } : {})
  useCommandHandlers({
    'edit-architecture': () => {
      showWindowView('run')
      showRunView('map')
      requestAnimationFrame(() =>
        document.querySelector<SVGElement>('.design-diagram [role=button]')?.focus(),
      )
    },
  })
  const showStage = (next: number) => {
    selectStage(next)
    setTab('brief')
  }
  const picker = <StagePicker challenge={challenge} progress={progress} />
  return (
    <section className="note challenge" aria-label={t('challenge.challenge')} data-pane="note">
      <Tabs
        label={t('challenge.parts')}
        items={[
          { id: 'brief', label: t('challenge.brief'), keep: true },
          { id: 'results', label: t('challenge.results') },
          { id: 'own', label: t('note.myNote') },
        ]}
        value={tab}
        onChange={setTab}
        tools={
          // One button changes its purpose, so that it keeps the keyboard focus.
          <Button
            icon={isJudging ? 'stop' : 'check'}
            disabled={!canSubmit}
            onClick={isJudging ? cancelSubmission : submit}
          >
            {isJudging ? t('challenge.cancel') : t('challenge.submit', { stage })}
          </Button>
        }
      >
        {(part) => (
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a scroll area needs keyboard focus
          <div key={part === 'results' ? stage : part} className="scroll" tabIndex={0}>
            <div className="prose">
              <LabProblems problems={contents.faults} />
              {part === 'brief' && (
                <Brief
                  challenge={challenge}
                  stage={stage}
                  progress={progress}
                  stagePicker={picker}
                />
              )}
              {part === 'results' && progress && (
                <StageResult
                  contents={contents}
                  challenge={challenge}
                  stage={stage}
                  progress={progress}
                  onContinue={showStage}
                />
              )}
              {part === 'own' && (
                <UserNoteEditor lab={contents.summary.id} text={contents.ownNote} />
              )}
            </div>
          </div>
        )}
      </Tabs>
    </section>
  )
}
