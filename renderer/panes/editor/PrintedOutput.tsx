import { useMemo } from 'react'
import { collectPrintedOutput } from '../../../app/model/trace/printed-output.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { t } from '../../base/i18n/translate.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import './printed-output.css'

const maxLines = 200

/** Lists what `files` printed in the displayed run. A long output is cut around the row `event`. */
export function PrintedOutput(props: {
  /** Null selects all files, and each line then names its own. */
  files: readonly string[] | null
  event: number
}) {
  const { files, event } = props
  const reader = useRun((run) =>
    run.phase === 'done' || run.phase === 'failed' ? run.reader : null,
  )
  const output = useMemo(
    () => reader && collectPrintedOutput(reader, files, { maxLines, event }),
    [reader, files?.join(), event],
  )
  if (!output?.count) return null
  const { lines, count } = output
  return (
    <section className="printed-output" aria-label={t('editor.output')}>
      <h3>
        {t('editor.output')}{' '}
        <span>
          ·{' '}
          {t(lines.length < count ? 'editor.outputPart' : 'editor.outputCount', {
            count,
            shown: lines.length,
          })}
        </span>
      </h3>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <ol tabIndex={0}>
        {lines.map(({ atMs, file, line, text }, index) => (
          <li key={index}>
            <button
              type="button"
              tabIndex={-1}
              title={t('exercise.fileAndLine', { file, line })}
              onClick={() => revealSourceLocation({ file, line }, true)}
            >
              {formatTime(atMs * 1_000)}
            </button>
            {files === null && <span>{file}</span>}
            <samp>{text}</samp>
          </li>
        ))}
      </ol>
    </section>
  )
}
