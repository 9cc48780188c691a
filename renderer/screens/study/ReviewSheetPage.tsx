import { useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { LabCatalogue } from '../../../app/contract/api.ts'
import { courses } from '../../../resources/courses/courses.ts'
import { printCommandId } from '../../base/commands/application-commands.ts'
import { formatShortcut, useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { LoadingState, LoadingText } from '../../base/controls/LoadingState.tsx'
import { printPage } from '../../base/controls/print-page.ts'
import { Select } from '../../base/controls/Select.tsx'
import { ToggleSwitch } from '../../base/controls/Switch.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { listChaptersWithLabs } from '../../base/store/chapters.ts'
import { useStore } from '../../create-store.ts'
import { waitForStillFigures } from '../../panes/figure/StillFigure.tsx'
import { MarkList } from '../../panes/marks/MarkList.tsx'
import { followPassages, useMarks } from '../../panes/marks/mark-store.ts'
import { LabReviewSheet } from './LabReviewSheet.tsx'
import { useMissedSubjects, useMissedSubjectsLoading } from './missed-subjects.ts'
import { pageLocationStore } from './page-location.ts'
import { formatReviewUrlHash, type ReviewSelection } from './review-url.ts'
import { useSheetPresets } from './sheet-presets.ts'
import { useSubjects } from './subjects.ts'
import { useReviewSheets } from './use-review-sheets.ts'
import './review-sheet.css'

const individualLabsId = 'individual'
const courseSources = courses.map(({ id, title, outline }) => ({
  id,
  title,
  labs: [...new Set(outline.flatMap(({ labs }) => labs))],
}))

function select(selection: ReviewSelection): void {
  const hash = formatReviewUrlHash(selection)
  // A checkbox must change within its own event.
  pageLocationStore.set({ hash })
  location.replace(hash)
}

/** Shows the figure, the summary, the missed questions, and the note of each selected subject. */
export function ReviewSheetPage({ selection }: { selection: ReviewSelection }) {
  const { catalogue, problem } = useStore(catalogueStore, (state) => state)
  // The missed questions decide which subjects some sheets have.
  const loading = useMissedSubjectsLoading()
  if (catalogue === null)
    return <LoadingState problem={problem && t('catalogue.loadFailed', { problem })} />
  return loading ? (
    <LoadingState {...loading} />
  ) : (
    <LoadedPage selection={selection} catalogue={catalogue} />
  )
}

function LoadedPage({
  selection,
  catalogue,
}: {
  selection: ReviewSelection
  catalogue: LabCatalogue
}) {
  const subjects = new Map(useSubjects().subjects.map((subject) => [subject.id, subject]))
  const marks = useMarks()
  useEffect(followPassages, [])
  const unpaired = marks.filter(({ subject }) => subject === '')
  const missed = useMissedSubjects()
  const [showsDetails, setShowsDetails] = useState(false)
  const [showsAnswers, setShowsAnswers] = useState(false)
  const [isPrinting, setPrinting] = useState(false)
  const individual = {
    id: individualLabsId,
    title: t('review.individualLabs'),
    labs: selection.labs ?? [],
  }
  const sources = [...useSheetPresets(), ...courseSources, individual]
  const source = selection.labs
    ? individual
    : (sources.find(({ id }) => id === selection.path) ??
      sources.find(({ labs }) => labs.length > 0)!)
  const labs = source.labs.filter((id) => subjects.has(id))
  const { sheets, isLoading, problem } = useReviewSheets(labs)
  const canPrint = sheets.length > 0 && !isLoading && !isPrinting
  const print = async (): Promise<void> => {
    setPrinting(true)
    await waitForStillFigures()
    flushSync(() => setPrinting(false))
    if (article.current !== null) await printPage('orrery-review')
  }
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
          onChange={(path) => select(path === individualLabsId ? { labs: [] } : { path })}
        />
        <ToggleSwitch checked={showsDetails} onChange={setShowsDetails}>
          {t('review.showDetails')}
        </ToggleSwitch>
        <div className="row">
          {showsDetails && (
            <ToggleSwitch checked={showsAnswers} onChange={setShowsAnswers}>
              {t('review.showAnswers')}
            </ToggleSwitch>
          )}
          <span className="grow" />
          <Button
            weight="primary"
            disabled={!canPrint}
            tooltip={t('review.printTooltip')}
            keys={formatShortcut(printCommandId)}
            onClick={print}
          >
            {isPrinting ? t('review.drawing') : t(`actions.${printCommandId}`)}
          </Button>
        </div>
        <LabChecklist catalogue={catalogue} labs={labs} onChange={(labs) => select({ labs })} />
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
            {source.title} · {t('review.subjectCount', { count: labs.length })}
          </p>
          {problem && <p role="alert">{t('catalogue.loadFailed', { problem })}</p>}
          {labs.length === 0 && <p className="review-empty">{t('review.empty')}</p>}
          {sheets.map((sheet) => (
            <LabReviewSheet
              key={sheet.id}
              subject={subjects.get(sheet.id)!}
              sheet={sheet}
              marks={marks}
              missed={missed.find(({ id }) => id === sheet.id)?.missed ?? []}
              showsDetails={showsDetails}
              showsAnswers={showsAnswers}
            />
          ))}
          {isLoading && <LoadingText />}
          {unpaired.length > 0 && (
            <section className="review-sheet">
              <h2>{t('highlights.title')}</h2>
              <MarkList marks={unpaired} />
            </section>
          )}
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
  const guides = (catalogue.guides ?? []).map(({ lab, title }) => ({ id: lab, title }))
  const chapters = [
    { title: t('catalogue.guides'), labs: guides },
    ...listChaptersWithLabs(catalogue),
  ]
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
