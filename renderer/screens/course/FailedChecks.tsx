import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { toSentence } from '../../../app/simulation/exercise/exercise-task.ts'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { showRunView } from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'
import {
  isExactLessonRun,
  useMatchingRun,
  useResolvedRun,
} from '../../panes/lesson/match-lesson-run.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import type { NoteCue } from './note-run.ts'

/** Names the failed checks, and says if the note chose this run to show them. */
export function FailedChecks({ cue }: { cue: NoteCue }) {
  const lab = useStore(labStore, ({ contents }) => contents?.summary.description ?? null)
  const target = useResolvedRun((cue.link ?? cue.note.links[0]!).run, lab)
  const run = useMatchingRun(target, lab?.id ?? '')
  const failed = useRun(({ result }) => result)?.checks.filter(isCheckViolated) ?? []
  if (failed.length === 0) return null
  const isIntended = run !== null && isExactLessonRun(run, target!)
  const names = failed.map(({ name }) => `“${toSentence(name)}”`)
  return (
    <button
      type="button"
      className="course-failed cut"
      title={names.join('\n')}
      onClick={() => showRunView('checks')}
    >
      <b className={isIntended ? undefined : 'failed'}>
        {t(isIntended ? 'course.failsOnPurpose' : 'course.fails', { count: failed.length })}
      </b>{' '}
      <CodeText text={names.join(' ')} />
    </button>
  )
}
