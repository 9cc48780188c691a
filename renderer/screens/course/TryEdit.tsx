import { useEffect, useMemo, useRef } from 'react'
import { parseCourseUrlHash } from '../../../app/content/course/course-url.ts'
import type { NoteSuggestion } from '../../../app/content/course/note-panes.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import { codeTabStore, openCodeTab, type Suggestion } from '../../base/store/code-tab.ts'
import { updatePreferences, usePreference } from '../../base/store/preferences.ts'
import { useStore } from '../../create-store.ts'
import { pendingFigureStore } from '../../panes/figure/pending-figure.ts'
import { MarkdownText } from '../../panes/lesson/MarkdownBlocks.tsx'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { getSliderStatus } from './note-slider.ts'
import { chosenTabStore } from './note-tabs.ts'
import type { DisplayedNote } from './parse-note-text.ts'

const SettingResult = createLazyComponent(
  async () => (await import('./ParameterResult.tsx')).ParameterResult,
)

function Prompt({ markdown }: { markdown: string }) {
  return (
    <p>
      <strong>{t('course.try')}</strong> <MarkdownText markdown={markdown} />
    </p>
  )
}

/** The result repeats the guess, so that the learner can compare the two. */
function Guess({ noteId }: { noteId: string }) {
  const guesses = usePreference('guesses')
  return (
    <input
      aria-label={t('tryIt.guess')}
      placeholder={t('tryIt.guess')}
      maxLength={40}
      value={guesses[noteId] ?? ''}
      onChange={({ target }) =>
        updatePreferences({ guesses: { ...guesses, [noteId]: target.value } })
      }
    />
  )
}

/** The section whose draft was open when the learner left the course. */
let leftDraftId: string | null = null

/** Asks about a change to the code, which the learner writes or applies in the Code tab. */
export function TryEdit(props: {
  noteId: string
  suggestion: Suggestion
  isCurrent: boolean
  onOpen: () => Promise<void>
}) {
  const { noteId, isCurrent, onOpen } = props
  const suggestion = useMemo(() => ({ ...props.suggestion, noteId }), [props.suggestion, noteId])
  const canBeWritten = suggestion.gap !== undefined || 'find' in suggestion.change
  const isSolved = noteId in usePreference('solvedExperiments')
  const show = async (mode: 'diff' | 'opening') => {
    if (codeTabStore.get().suggestion !== suggestion) await onOpen()
    chosenTabStore.set({ tab: 'code' })
    openCodeTab(codeTabStore.get().excerpt, suggestion, mode)
  }
  const box = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (!isCurrent || leftDraftId !== noteId) return
    leftDraftId = null
    void show('opening').then(() => box.current?.scrollIntoView({ block: 'nearest' }))
  }, [isCurrent])
  const isWriting = useStore(
    codeTabStore,
    (it) => it.suggestion === suggestion && it.mode === 'editor',
  )
  useEffect(() => {
    if (!isWriting) return
    return () => {
      leftDraftId = parseCourseUrlHash(location.hash) ? null : noteId
    }
  }, [isWriting])
  return (
    <div ref={box} className="course-try">
      <Prompt markdown={suggestion.prompt} />
      <div className="course-try-actions">
        {canBeWritten && (
          <Button weight={isSolved ? 'plain' : 'primary'} onClick={() => void show('opening')}>
            {t(isSolved ? 'tryIt.openSolved' : 'tryIt.write')}
          </Button>
        )}
        <Button onClick={() => void show('diff')}>{t('course.showChange')}</Button>
        {isSolved ? (
          <b className="course-try-solved">
            <Icon name="check" size={14} />
            {t('tryIt.solved')}
          </b>
        ) : (
          <Guess noteId={noteId} />
        )}
      </div>
      {suggestion.gap?.hint && (
        <details className="course-try-hint">
          <summary>{t('tryIt.hint')}</summary>
          <p>
            <MarkdownText markdown={suggestion.gap.hint} />
          </p>
        </details>
      )}
    </div>
  )
}

/** Suggests a parameter. Its result is stated only if nothing else has changed. */
export function TryParameter(props: {
  note: DisplayedNote
  suggestion: NoteSuggestion
  isCurrent: boolean
  onSet: (isSet: boolean) => void
}) {
  const { note, suggestion, isCurrent, onSet } = props
  const status = useRun(({ runRequest }) => getSliderStatus(note, runRequest))
  const isSet = status !== 'unset'
  const isRunning = useStore(pendingFigureStore, ({ run }) => run !== null) && isCurrent && !isSet
  return (
    <div className="course-try">
      <Prompt markdown={suggestion.prompt} />
      <Button
        icon={isSet ? 'undo' : 'play'}
        aria-disabled={isRunning}
        onClick={() => isRunning || onSet(!isSet)}
      >
        {t(isRunning ? 'figure.running' : isSet ? 'course.undoEdit' : 'course.applyEdit')}
      </Button>
      <div aria-live="polite">
        {status === 'only-change' && <SettingResult note={note} suggestion={suggestion} />}
        {status === 'with-other-changes' && <p>{t('course.otherEdits')}</p>}
      </div>
    </div>
  )
}
