import { useEffect, useMemo, useRef, useState } from 'react'
import type { LabCatalogue } from '../../../app/contract/api.ts'
import { printCommandId } from '../../base/commands/application-commands.ts'
import { formatShortcut, useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { EmptyState } from '../../base/controls/EmptyState.tsx'
import { printPage } from '../../base/controls/print-page.ts'
import { Select } from '../../base/controls/Select.tsx'
import { ToggleSwitch } from '../../base/controls/Switch.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalogue.ts'
import { listChaptersWithLabs } from '../../base/store/chapters.ts'
import { usePreference } from '../../base/store/preferences.ts'
import { useStore } from '../../create-store.ts'
import { LabReviewSheet } from './LabReviewSheet.tsx'
import type { ReviewSelection } from './review-url.ts'
import { interviewPathId, type StudyPath, useStudyPaths } from './study-path-list.ts'
import { useReviewSheets } from './use-review-sheets.ts'
import { useWorkedThroughLabs } from './worked-through.ts'
import './review-page.css'

const workedThroughId = 'worked-through'
const individualLabsId = 'individual'

interface ReviewPageProps {
  readonly selection: ReviewSelection
  readonly onSelect: (selection: ReviewSelection) => void
}

/** Gathers the key terms, trade-offs, and interview questions of the selected labs. */
export function ReviewPage(props: ReviewPageProps) {
  const { catalogue, problem } = useStore(catalogueStore, (state) => state)
  const paths = useStudyPaths()
  if (catalogue && paths) return <LoadedReviewPage {...props} catalogue={catalogue} paths={paths} />
  return problem && <EmptyState>{t('catalogue.loadFailed', { problem })}</EmptyState>
}

function LoadedReviewPage(
  props: ReviewPageProps & { catalogue: LabCatalogue; paths: readonly StudyPath[] },
) {
  const { selection, onSelect, catalogue, paths } = props
  const workedThrough = useWorkedThroughLabs()
  const chosenPathId = usePreference('course')
  const [showsAnswers, setShowsAnswers] = useState(false)
  const sources = [
    ...paths.map(({ id, title, labs }) => ({ id, title, labs: labs.map((lab) => lab.id) })),
    { id: workedThroughId, title: t('review.workedThrough'), labs: [...workedThrough] },
    { id: individualLabsId, title: t('review.individualLabs'), labs: selection.labs ?? [] },
  ]
  const source = [
    selection.labs ? individualLabsId : selection.path,
    chosenPathId,
    workedThrough.size > 0 ? workedThroughId : interviewPathId,
  ].flatMap((id) => sources.filter((candidate) => candidate.id === id))[0]!
  const labs = source.labs.filter((id) => catalogue.labs.some((lab) => lab.id === id))
  const { sheets, isLoading, problem } = useReviewSheets(labs)
  const canPrint = sheets.length > 0 && !isLoading
  const print = () => void printPage('orrery-review')
  useCommandHandlers(canPrint ? { [printCommandId]: print } : {})
  const article = useRef<HTMLElement>(null)
  useEffect(() => article.current?.focus(), [])
  return (
    <div className="review">
      <aside className="review-options" aria-label={t('review.options')} data-pane="options">
        <Select
          label={t('review.source')}
          value={source.id}
          options={sources.map(({ id, title }) => ({ value: id, label: title }))}
          onChange={(path) => onSelect(path === individualLabsId ? { labs: [] } : { path })}
        />
        <div className="row">
          <ToggleSwitch checked={showsAnswers} onChange={setShowsAnswers}>
            {t('review.showAnswers')}
          </ToggleSwitch>
          <span className="grow" />
          <Button
            weight="primary"
            disabled={!canPrint}
            tooltip={t('review.printTooltip')}
            keys={formatShortcut(printCommandId)}
            onClick={print}
          >
            {t(`actions.${printCommandId}`)}
          </Button>
        </div>
        <LabChecklist catalogue={catalogue} labs={labs} onChange={(labs) => onSelect({ labs })} />
      </aside>
      <article
        ref={article}
        className="review-sheets scroll printable"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
        tabIndex={0}
        aria-labelledby="review-title"
        aria-busy={isLoading}
        data-pane="review"
        data-chords="Space Home End"
      >
        <div>
          <h1 id="review-title">{t('review.title')}</h1>
          <p className="dim" role="status">
            {t('review.subtitle', { source: source.title, count: labs.length })}
          </p>
          {problem && <p role="alert">{t('catalogue.loadFailed', { problem })}</p>}
          {labs.length === 0 && (
            <p className="review-empty">
              {source.id === workedThroughId ? t('review.noneWorkedThrough') : t('review.empty')}
            </p>
          )}
          {sheets.map((sheet) => (
            <LabReviewSheet key={sheet.id} sheet={sheet} showsAnswers={showsAnswers} />
          ))}
        </div>
      </article>
    </div>
  )
}

function LabChecklist(props: {
  catalogue: LabCatalogue
  labs: readonly string[]
  onChange: (labs: readonly string[]) => void
}) {
  const { catalogue, labs, onChange } = props
  const chapters = useMemo(() => listChaptersWithLabs(catalogue), [catalogue])
  const toggle = (id: string) =>
    onChange(labs.includes(id) ? labs.filter((other) => other !== id) : [...labs, id])
  return (
    <div className="review-labs scroll">
      {chapters.map((chapter) => (
        <fieldset key={chapter.title}>
          <legend>{chapter.title}</legend>
          {chapter.labs.map(({ id, title }) => (
            <label key={id}>
              <input type="checkbox" checked={labs.includes(id)} onChange={() => toggle(id)} />
              {title}
            </label>
          ))}
        </fieldset>
      ))}
    </div>
  )
}
