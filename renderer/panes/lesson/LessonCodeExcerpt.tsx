import { type CSSProperties, useMemo } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import { type CodeExcerptSettings, findCodeExcerpt } from '../../../app/note/code-excerpts.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { editAndRun } from '../../base/store/lab-layout.ts'
import { patternVariantName } from '../../base/store/variant-files.ts'
import { highlightCode } from './highlight-code.ts'
import './code-excerpt.css'

/** Quotes the lab's code. It shows `text`, the lesson's copy, only if the code no longer exists. */
export function LessonCodeExcerpt(props: {
  settings: CodeExcerptSettings
  text: string
  contents: LabContents
}) {
  const { settings, text, contents } = props
  const { file: path = '' } = settings
  const [, folder = '', name = path] = /^([^/]+)\/(.+)$/.exec(path) ?? []
  const source =
    contents.variants[folder === 'services' ? patternVariantName : folder]?.[name] ??
    contents.definition[path]
  const { excerpt, lines } = useMemo(() => {
    const found = source === undefined ? '' : findCodeExcerpt(settings, { [path]: source })
    const excerpt = typeof found === 'string' ? null : found
    return { excerpt, lines: highlightCode(excerpt?.text ?? text) }
  }, [settings, path, source, text])
  return (
    <div className="code-excerpt">
      <div className="code-excerpt-head">
        <code title={path}>{name}</code>
        {excerpt && folder !== '' && (
          <Button
            weight="quiet"
            icon="pencil"
            onClick={() =>
              editAndRun({ file: path, line: excerpt.markedLines[0] ?? excerpt.firstLine })
            }
          >
            {t('note.editAndRun')}
          </Button>
        )}
      </div>
      <pre>
        {lines.map((tokens, index) => {
          const line = excerpt ? excerpt.firstLine + index : 0
          const indentation = /^ */.exec(tokens[0]?.text ?? '')![0].length
          return (
            <code
              key={index}
              data-line={line || undefined}
              className={excerpt?.markedLines.includes(line) ? 'marked' : undefined}
              style={{ '--indentation': indentation } as CSSProperties}
            >
              {tokens.map(({ kind, text: token }, position) => (
                <span key={position} data-token={kind}>
                  {token}
                </span>
              ))}
            </code>
          )
        })}
      </pre>
    </div>
  )
}
