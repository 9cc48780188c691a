import { useState } from 'react'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { labStore } from '../../base/store/lab.ts'
import { showSdkReference } from '../../base/store/sdk-reference.ts'
import { useStore } from '../../create-store.ts'
import type { LocatedProblem } from './decorations.ts'
import { typeProblemStore, useRunProblems } from './problems.ts'

const maxVisible = 50

/** Removes the source location from a message, because the list shows it in a separate column. */
const stripLocation = ({ file, line, message }: LocatedProblem) =>
  message.replace(`${file}, line ${line}: `, '').replace(/^[a-z0-9-]+\/\w+\.ts: /, '')

const concernsDefinition = ({ file, message }: LocatedProblem) =>
  file === 'lab.ts' || message.includes('lab.ts')

/** Returns the part of the SDK reference that describes the option that a message is about. */
function findReferenceTopic({ message }: LocatedProblem): string {
  const [option] = /\b(?:database|replicas|cpuMs|startMs|routes|knobs)\b/.exec(message) ?? []
  return option ?? (/scenario/i.test(message) ? 'ScenarioSpec' : 'LabSpec')
}

/** Lists problems below the code. Only the first is shown until the list is expanded. */
export function CodeProblemList() {
  const typeProblems = useStore(typeProblemStore, (state) => state.problems)
  const runProblems = useRunProblems()
  const [open, setOpen] = useState(false)
  const openFile = useStore(labStore, (state) => state.file)
  const rank = ({ file }: LocatedProblem) => Number(file !== openFile)
  const all = [
    ...runProblems.map((problem) => ({ ...problem, source: 'run' })),
    ...typeProblems
      .toSorted((a, b) => rank(a) - rank(b))
      .map((problem) => ({ ...problem, source: 'types' })),
  ]
  if (all.length === 0) return null
  return (
    <section className="problems" aria-label={t('editor.problems')}>
      <ul>
        {all.slice(0, open ? maxVisible : 1).map((problem, index) => (
          <li
            key={`${problem.source} ${problem.file} ${problem.line} ${problem.message}`}
            className="row"
          >
            <button type="button" onClick={() => revealSourceLocation(problem, true)}>
              <Icon
                name={problem.source === 'run' && !problem.isWarning ? 'cross' : 'warning'}
                size={13}
              />
              <span className="where num">
                {problem.file} {problem.line}
              </span>
              <span
                className={open || (problem.source === 'types' && problem.isWarning) ? '' : 'cut'}
              >
                <CodeText text={stripLocation(problem)} />
              </span>
            </button>
            {problem.source === 'run' && concernsDefinition(problem) && (
              <button
                type="button"
                className="count"
                onClick={() => showSdkReference(findReferenceTopic(problem))}
              >
                {t('editor.sdkReference')}
              </button>
            )}
            {index === 0 && all.length > 1 && (
              <button
                type="button"
                className="count"
                aria-expanded={open}
                onClick={() => setOpen(!open)}
              >
                {open ? t('editor.collapse') : t('editor.problemCount', { count: all.length })}
              </button>
            )}
          </li>
        ))}
        {open && all.length > maxVisible && (
          <li className="empty">{t('editor.andMore', { count: all.length - maxVisible })}</li>
        )}
      </ul>
    </section>
  )
}
