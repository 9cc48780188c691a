import type { FileAwaitingApproval } from '../../../app/contract/consent.ts'
import { parseStoredWorkspaceName } from '../../../app/contract/released-workspace-names.ts'
import { t } from '../../base/i18n/translate.ts'
import { groupDiffLines } from './diff-blocks.ts'

const classNames = { '+': 'added', '-': 'removed', ' ': 'same' } as const

export function FileDiff({
  file: { file, origin, exercise, changes },
}: {
  file: Pick<FileAwaitingApproval, 'file' | 'changes'> & Partial<FileAwaitingApproval>
}) {
  const isLesson = origin === 'lab' && file.toLowerCase() === 'note.md'
  const subject = parseStoredWorkspaceName(exercise ?? '')
  const variant = subject.kind !== 'exercise' && subject.variant
  const name =
    exercise === undefined
      ? file
      : variant
        ? `${variant}/${file}`
        : t('consent.answerFile', { file, exercise })
  return (
    <section aria-label={name}>
      <h3>{isLesson ? t('consent.queries', { file }) : name}</h3>
      {changes.map(({ line, lines }) => (
        <pre key={line}>
          <span className="dim">{t('consent.line', { line })}</span>
          {groupDiffLines(lines).map(({ sign, text }, index) => (
            <code key={index} className={classNames[sign]}>
              {text}
            </code>
          ))}
        </pre>
      ))}
    </section>
  )
}
