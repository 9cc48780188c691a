import { useState } from 'react'
import { Icon } from '../controls/Icon.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { showPlace } from '../store/editor-position.ts'
import type { PlacedProblem } from './decorations.ts'
import { typeProblemStore, useRunProblems } from './problems.ts'

const shownAtOnce = 50

/** A run names the place in its sentence; here it stands before it. */
const sentenceOf = ({ file, line, message }: PlacedProblem) =>
  message.replace(`${file}, line ${line}: `, '').replace(/^[a-z0-9-]+\/\w+\.ts: /, '')

/** Below the code: what is wrong, one line until it is opened. Nothing while nothing is. */
export function Problems() {
  const ofTypes = useStore(typeProblemStore, (state) => state.problems)
  const ofRun = useRunProblems()
  const [open, setOpen] = useState(false)
  const all = [
    ...ofRun.map((problem) => ({ ...problem, source: 'run' })),
    ...ofTypes.map((problem) => ({ ...problem, source: 'types' })),
  ]
  if (all.length === 0) return null
  return (
    <section className="problems" aria-label={t('editor.problems')}>
      <ul>
        {all.slice(0, open ? shownAtOnce : 1).map((problem, index) => (
          <li
            key={`${problem.source} ${problem.file} ${problem.line} ${problem.message}`}
            className="row"
          >
            <button type="button" onClick={() => showPlace(problem, true)}>
              <Icon
                name={problem.source === 'run' && !problem.isRemark ? 'cross' : 'warning'}
                size={13}
              />
              <span className="where num">
                {problem.file} {problem.line}
              </span>
              <span className={open ? '' : 'cut'}>{sentenceOf(problem)}</span>
            </button>
            {index === 0 && all.length > 1 && (
              <button
                type="button"
                className="count"
                aria-expanded={open}
                onClick={() => setOpen(!open)}
              >
                {open ? t('editor.fold') : t('editor.countProblems', { count: all.length })}
              </button>
            )}
          </li>
        ))}
        {open && all.length > shownAtOnce && (
          <li className="empty">{t('editor.andMore', { count: all.length - shownAtOnce })}</li>
        )}
      </ul>
    </section>
  )
}
