import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import type { MarkdownBlock } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import type { LabContents } from '../../../app/contract/api.ts'
import { formatShortcut } from '../../base/commands/command-registry.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { LoadingState } from '../../base/controls/LoadingState.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { findChapterTitle, getLabTitle } from '../../base/store/chapters.ts'
import { labStore } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { useStore } from '../../create-store.ts'
import { LabProblems } from '../../panes/lesson/LabProblems.tsx'
import { LabScopeAndSources } from '../../panes/lesson/LabScopeAndSources.tsx'
import { LessonProgressRail } from '../../panes/lesson/LessonProgressRail.tsx'
import { LessonStepBar } from '../../panes/lesson/LessonStepBar.tsx'
import { LessonText } from '../../panes/lesson/LessonText.tsx'
import { useLessonBlocks, useLessonContext } from '../../panes/lesson/lesson-context.tsx'
import { extractLessonRunAnchors } from '../../panes/lesson/lesson-run-anchors.ts'
import type { LessonContext } from '../../panes/lesson/MarkdownBlocks.tsx'
import {
  findScrollTarget,
  lessonNavigationStore,
  showLessonTab,
} from '../../panes/lesson/note-navigation.ts'
import {
  resumeLessonFollowMode,
  revealLessonElement,
  useLessonScrollSync,
} from '../../panes/lesson/reading-position.ts'
import { UserNoteEditor } from '../../panes/lesson/UserNoteEditor.tsx'
import { useAnswerKeys } from '../../panes/lesson/use-answer-keys.ts'
import { describeMarkSource } from '../../panes/marks/mark-ranges.ts'
import { LessonEnd } from '../../screens/study/LessonEnd.tsx'
import { LessonNextStep } from '../../screens/study/LessonNextStep.tsx'
import { lessonFollowModeStore } from '../../workspace/current-run/lesson-follow-mode.ts'
import { WalkThroughButton } from '../../workspace/live/WalkThroughButton.tsx'
import '../../panes/lesson/note.css'
import '../../panes/lesson/lesson-run-anchors.css'

const ExplorePanel = createLazyComponent(
  async () => (await import('../../screens/whiteboard/ExplorePanel.tsx')).ExplorePanel,
)

/** The open lab's lesson, which the sources can cover. */
export function LessonPane() {
  const { contents, problem } = useStore(labStore, (state) => state)
  if (contents?.challenge) return <ExplorePanel contents={contents} />
  if (contents) return <LabText key={contents.summary.id} contents={contents} />
  return (
    <section className="note" aria-label={t('note.note')} data-pane="note">
      <LoadingState problem={problem} />
    </section>
  )
}

function LabText({ contents }: { contents: LabContents }) {
  const part = useStore(lessonNavigationStore, (state) => state.part)
  const context = useLessonContext(contents)
  const [blocks] = useLessonBlocks(contents)
  const box = useRef<HTMLElement>(null)
  useScrollToTarget(box)
  const isCovered = part === 'sources'
  const isInRead = useStore(labLayoutStore, ({ layout }) => layout === 'read')
  return (
    <section ref={box} className="note note-place" aria-label={t('note.note')} data-pane="note">
      {/* The lesson stays mounted to preserve its scroll position. */}
      <div className="col" inert={isCovered}>
        <Lesson blocks={blocks} contents={contents} context={context} />
        <FollowButton />
        {isInRead && <LessonStepBar blocks={blocks} />}
        {part === 'own' && <NoteDock contents={contents} />}
      </div>
      {isCovered && (
        <div className="note-cover col">
          <div className="note-cover-head">
            <Button weight="quiet" icon="left" onClick={() => showLessonTab('lesson')}>
              {t('note.lesson')}
            </Button>
          </div>
          <ProsePage>
            <LabScopeAndSources contents={contents} />
          </ProsePage>
        </div>
      )}
    </section>
  )
}

function NoteDock({ contents }: { contents: LabContents }) {
  const close = () => {
    showLessonTab('lesson')
    document.querySelector<HTMLElement>('article.lesson')?.focus({ preventScroll: true })
  }
  return (
    <div className="note-dock">
      <section className="prose" aria-labelledby="note-own">
        <h2 id="note-own">{t('note.yourNote')}</h2>
        <UserNoteEditor lab={contents.summary.id} text={contents.ownNote} />
      </section>
      <IconButton icon="cross" label={t('note.closeNote')} onClick={close} />
    </div>
  )
}

/** Appears in Explore outside follow mode and turns it back on. */
function FollowButton() {
  const isLeading = useStore(lessonFollowModeStore, (state) => state.isLeading)
  const isInExplore = useStore(labLayoutStore, ({ layout }) => layout === 'explore')
  if (isLeading || !isInExplore) return null
  return (
    <Button
      className="note-action"
      icon="jump"
      tooltip={t('note.followTooltip')}
      keys={formatShortcut('follow-text')}
      onClick={resumeLessonFollowMode}
    >
      {t('note.follow')}
    </Button>
  )
}

export function ProsePage({ children }: { children: ReactNode }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scroll area must be reachable by keyboard
    <div className="scroll" tabIndex={0}>
      <div className="prose">{children}</div>
    </div>
  )
}

function Lesson(props: {
  blocks: readonly MarkdownBlock[]
  contents: LabContents
  context: LessonContext
}) {
  const { blocks, contents, context } = props
  const { summary, faults } = contents
  const area = useRef<HTMLElement>(null)
  useLessonScrollSync(area, blocks, contents)
  useAnswerKeys(area)
  const moments = useMemo(
    () => new Map(extractLessonRunAnchors(blocks).map(({ block }, at) => [block, at])),
    [blocks],
  )
  return (
    <div className="railed">
      {summary.description && <LessonProgressRail blocks={blocks} lab={summary.description} />}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <article ref={area} className="scroll lesson" tabIndex={0} aria-label={t('note.lesson')}>
        <div
          className="prose"
          lang="en"
          {...describeMarkSource(
            formatLabUrlHash({ lab: summary.id, layout: 'read' }),
            summary.title,
            summary.id,
          )}
        >
          <Eyebrow contents={contents} />
          <h1>{summary.title}</h1>
          {/* The later sentences state the cost, which a prediction often asks about. */}
          <div className="lesson-summary">{summary.summary.split(/(?<=\.) (?=[A-Z])/)[0]}</div>
          <WalkThroughButton />
          <LabProblems
            problems={[...faults, ...(summary.problem ? [summary.problem.message] : [])]}
          />
          <LessonText
            blocks={blocks}
            lab={summary.description}
            context={{ ...context, moments }}
            afterCore={<LessonNextStep lab={summary.id} />}
          />
          {(summary.problem === null || blocks.length > 0) && <LessonEnd lab={summary.id} />}
        </div>
      </article>
    </div>
  )
}

/** Shows the chapter and the prerequisite labs above the title. */
function Eyebrow({ contents }: { contents: LabContents }) {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const { summary } = contents
  const chapter = (catalogue && findChapterTitle(catalogue, summary.id)) ?? summary.chapter
  return (
    <p className="eyebrow">
      {chapter}
      {summary.after.map((id, index) => (
        <span key={id}>
          {index === 0 ? ` · ${t('note.buildsOn')} ` : ', '}
          <a href={formatLabUrlHash({ lab: id })}>{getLabTitle(catalogue, id)}</a>
        </span>
      ))}
    </p>
  )
}

/** Briefly highlights an element. */
function flash(element: HTMLElement): void {
  element.classList.add('found')
  setTimeout(() => element.classList.remove('found'), 2_000)
}

/** Scrolls to the requested element and focuses or highlights it. */
export function useScrollToTarget(box: React.RefObject<HTMLElement | null>): void {
  const target = useStore(lessonNavigationStore, (state) => state.scrollTarget)
  useEffect(() => {
    const element = target && box.current && findScrollTarget(box.current, target)
    if (!element) return
    // The request must not be repeated when the user returns from another layout.
    lessonNavigationStore.set({ scrollTarget: null })
    revealLessonElement(element)
    element.scrollIntoView({ block: 'center' })
    if ('selector' in target && target.focus) element.focus()
    if ('text' in target) flash(element)
  }, [target, box])
}
