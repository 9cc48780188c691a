import type { PendingFile } from '../../app/contract/consent.ts'
import { t } from '../i18n/translate.ts'
import { toBlocks } from './diff-blocks.ts'

const classNames = { '+': 'added', '-': 'removed', ' ': 'same' } as const

export function FileDiff({ file: { file, origin, changes } }: { file: PendingFile }) {
  const isLesson = origin === 'lab' && file.toLowerCase() === 'note.md'
  return (
    <section aria-label={file}>
      <h3>{isLesson ? t('consent.queries', { file }) : file}</h3>
      {changes.map(({ line, lines }) => (
        <pre key={line}>
          <span className="dim">{t('consent.line', { line })}</span>
          {toBlocks(lines).map(({ sign, text }, index) => (
            <code key={index} className={classNames[sign]}>
              {text}
            </code>
          ))}
        </pre>
      ))}
    </section>
  )
}
