import { Fragment, type ReactNode, useEffect, useState } from 'react'
import type { ApiResult } from '../../../app/contract/api.ts'
import type { CopyTarget, EarlierWork } from '../../../app/contract/earlier-work.ts'
import type { LessonAnswer } from '../../../app/contract/study.ts'
import { parseWorkspaceId, type WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { HighlightedCode } from '../../base/controls/HighlightedCode.tsx'
import { LoadingText } from '../../base/controls/LoadingState.tsx'
import { Select, type SelectOption } from '../../base/controls/Select.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { getLabTitle } from '../../base/store/chapters.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { useStore } from '../../create-store.ts'
import {
  copyEarlierWork,
  describeRejectedFiles,
  earlierWorkStore,
  exportEarlierWork,
  useEarlierWork,
} from './earlier-work.ts'
import '../consent/consent.css'
import '../backups/code-backups.css'
import './earlier-work.css'

/** Shows stored work that its lab no longer uses, and offers to copy or export it. */
export function EarlierWorkDialog(props: { open: boolean; onClose: () => void }): ReactNode {
  return (
    <Dialog {...props} title={t('earlierWork.title')} className="code-backups earlier-work">
      <WorkBrowser onClose={props.onClose} />
    </Dialog>
  )
}

function WorkBrowser({ onClose }: { onClose: () => void }): ReactNode {
  const items = useEarlierWork(useStore(earlierWorkStore, ({ lab }) => lab))
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const [chosen, setChosen] = useState<EarlierWork>()
  if (items === undefined) return <LoadingText />
  const selected = chosen ?? items[0]
  if (selected === undefined) return <p className="dim">{t('earlierWork.empty')}</p>
  return (
    <>
      <p className="dim">{t('earlierWork.help')}</p>
      <div className="backup-columns">
        <div role="radiogroup" aria-label={t('earlierWork.title')} className="backup-list">
          {items.map((item, index) => (
            <Fragment key={`${item.lab} ${item.id}`}>
              {item.lab !== items[index - 1]?.lab && <h3>{getLabTitle(catalogue, item.lab)}</h3>}
              <label title={item.id}>
                <input
                  type="radio"
                  name="earlier-work"
                  className="hidden-text"
                  checked={item === selected}
                  onChange={() => setChosen(item)}
                />
                <b>{describeWork(item)}</b>
                {item.at && <time dateTime={item.at}>{formatDate(item.at)}</time>}
                <small>
                  {item.backupReason && `${t('earlierWork.backup')} · `}
                  {item.files.join(', ')}
                </small>
              </label>
            </Fragment>
          ))}
        </div>
        <WorkPreview key={`${selected.lab} ${selected.id}`} work={selected} onClose={onClose} />
      </div>
    </>
  )
}

function WorkPreview({ work, onClose }: { work: EarlierWork; onClose: () => void }): ReactNode {
  const { lab, id } = work
  const [contents, setContents] = useState<ApiResult<'readEarlierWork'>>()
  const [problem, setProblem] = useState('')
  const [chosen, setChosen] = useState<WorkspaceId>()
  useEffect(() => {
    getRpcClient()
      .readEarlierWork({ lab, id })
      .then(setContents, ({ message }: Error) => setProblem(message))
  }, [lab, id])
  const { files = {}, targets = [], answers } = contents ?? {}
  const target = targets.find(({ workspace }) => workspace === chosen) ?? targets[0]
  const copy = ({ workspace }: CopyTarget): void => {
    onClose()
    copyEarlierWork(work, workspace).catch(showError)
  }
  return (
    <div className="backup-preview">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scroll area needs keyboard focus */}
      <section className="consent-files" tabIndex={0} aria-label={t('earlierWork.files')}>
        {problem && <p className="failed">{problem}</p>}
        {answers && <EarlierAnswers answers={answers} />}
        {Object.entries(answers ? {} : files).map(([file, text]) => (
          <section key={file} aria-label={file}>
            <h3>{file}</h3>
            <pre>
              <code>{file.endsWith('.md') ? text : <HighlightedCode text={text} />}</code>
            </pre>
          </section>
        ))}
      </section>
      <p role="status" className={target?.rejected.length ? 'failed' : 'dim'}>
        {contents && (answers ? t('earlierWork.predictionsHelp') : describeCopy(target))}
      </p>
      <footer>
        <Button disabled={!contents} onClick={() => contents && exportEarlierWork(work, contents)}>
          {t('earlierWork.export')}
        </Button>
        <span />
        {target && (
          <>
            <Select
              label={t('earlierWork.target')}
              value={target.workspace}
              options={targets.map(toOption)}
              onChange={setChosen}
            />
            <Button
              weight="primary"
              disabled={target.rejected.length === Object.keys(files).length}
              onClick={() => copy(target)}
            >
              {t('earlierWork.copy')}
            </Button>
          </>
        )}
      </footer>
    </div>
  )
}

function EarlierAnswers({ answers }: { answers: Record<string, LessonAnswer> }): ReactNode {
  return Object.entries(answers).map(([question, { said, shown }]) => (
    <section key={question} aria-label={question}>
      <h3>{describeQuestion(question)}</h3>
      <p className="earlier-answer">
        <span>{t('earlierWork.yourAnswer', { answer: said ?? '' })}</span>
        {shown && (
          <span className="dim">{t('earlierWork.confirmedAnswer', { answer: shown })}</span>
        )}
      </p>
    </section>
  ))
}

/** An answer is stored under the ID of its question, whose text can be gone from the lab. */
function describeQuestion(question: string): ReactNode {
  const id = /^\{#(.+)\}$/.exec(question)?.[1]
  return id ? t('earlierWork.removedQuestion', { id }) : <span lang="en">{question}</span>
}

function describeCopy(target: CopyTarget | undefined): string {
  if (target === undefined) return t('earlierWork.noTarget')
  const { rejected } = target
  return rejected.length > 0 ? describeRejectedFiles(rejected) : t('earlierWork.copyHelp')
}

function toOption({ workspace, title }: CopyTarget): SelectOption<WorkspaceId> {
  const isExercise = parseWorkspaceId(workspace).kind === 'exercise'
  return {
    value: workspace,
    label: isExercise
      ? t('earlierWork.toExercise', { title })
      : t('earlierWork.toVariant', { title }),
  }
}

function describeWork({ kind, subject }: EarlierWork): string {
  if (kind === 'lab') return t('backups.labFiles')
  if (kind === 'predictions') return t('earlierWork.predictions')
  if (kind === 'note') return t('note.myNote')
  if (subject === undefined) return t('backups.labCode')
  return t('earlierWork.item', { kind, subject })
}

const formatDate = (at: string): string =>
  new Date(at).toLocaleDateString(document.documentElement.lang, { dateStyle: 'medium' })
