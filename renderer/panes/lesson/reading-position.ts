/** Tracks the reading position in the lesson and keeps the simulation view in sync with it. */

import { type RefObject, useEffect, useRef } from 'react'
import { flushSync } from 'react-dom'
import type { RunReference } from '../../../app/content/lesson/link-syntax.ts'
import type {
  MarkdownBlock,
  ParsedPredictionQuestion,
} from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { inlinesToPlainText } from '../../../app/content/lesson/parse-markdown-inline.ts'
import type { EventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import type { LabContents } from '../../../app/contract/api.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import { forgetChosenSettings } from '../../base/store/chosen-settings.ts'
import { labStore } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { getLabPosition } from '../../base/store/lab-positions.ts'
import { showWindowView } from '../../base/store/window-view.ts'
import { createStore, useStore } from '../../create-store.ts'
import { lessonFollowModeStore } from '../../workspace/current-run/lesson-follow-mode.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { chooseReadingStep } from './choose-reading-step.ts'
import { seekToFlashcard } from './flashcard-playback.ts'
import {
  extractLessonRunAnchors,
  findUpcomingQuestion,
  type LessonRunAnchor,
} from './lesson-run-anchors.ts'
import {
  getQuestionKey,
  isQuestionUnanswered,
  predictionAnswerStore,
  recordPredictionAnswer,
} from './quiz-answers.ts'
import { computeReadingLinePx, computeScrollForReadingLine } from './reading-line-offset.ts'
import { type SeekCause, seekToLessonRunAnchor } from './seek-to-lesson-event.ts'
import { findRunForQuestion } from './split-at-questions.ts'
import { extractLessonCaptions, type LessonCaption } from './split-lesson-into-captions.ts'

/** The view updates only after scrolling has paused for this long. */
const debounceMs = 150

export interface LessonReadingPosition {
  readonly lab: LabDescription | null
  /** The moments of the open lesson. */
  readonly moments: readonly LessonRunAnchor[]
  /** The index of the current moment, or -1 before the first. */
  readonly at: number
  /** The event link that the user chose in that moment, if any. */
  readonly chosen: EventLink | null
}

export const readingPositionStore = createStore<LessonReadingPosition>({
  lab: null,
  moments: [],
  at: -1,
  chosen: null,
})

/** The scroll offset and moment at which scrolling last stopped. */
let lastScroll = { at: -1, scrollTop: 0 }

/** The lesson's scroll container, and its offset when the user last chose a link or a moment. */
let scrollArea: HTMLElement | null = null
let chosenPx = -1

/** The blocks of the open lesson. */
let lessonBlocks: readonly MarkdownBlock[] = []

/** Returns the heading above a moment of the open lesson, or an empty string. */
export function findMomentHeading(at: number): string {
  let heading = ''
  let count = 0
  for (const block of lessonBlocks) {
    if (block.kind === 'heading') heading = inlinesToPlainText(block.children)
    count += extractLessonRunAnchors([block]).length
    if (count > at) break
  }
  return heading
}

/** Returns the moment at which the user left the open lesson, if the lesson still has it. */
function findSavedMoment(lab: string): number {
  const moment = getLabPosition(lab)?.moment ?? 0
  return moment < readingPositionStore.get().moments.length ? moment : 0
}

/** The question whose answer is currently hidden. */
let coveredQuestion: LessonRunAnchor | null = null

/** Sets the current moment. In follow mode, the view seeks to it. */
function setCurrentMoment(at: number): void {
  const { at: before } = readingPositionStore.get()
  readingPositionStore.set({ at, chosen: null })
  if (at !== before && lessonFollowModeStore.get().isLeading) void showMoment(at)
}

/** Turns follow mode back on. */
export function resumeLessonFollowMode(): void {
  lessonFollowModeStore.set({ isLeading: true })
  if (!seekToFlashcard()) void showMoment(readingPositionStore.get().at)
}

/** Returns the view to the lesson after a card closes, unless the user has left follow mode. */
export function syncViewToLesson(): void {
  if (lessonFollowModeStore.get().isLeading) void showMoment(readingPositionStore.get().at)
}

/** Seeks to an event link that the user chose. */
export function seekToEventLink(instant: EventLink): void {
  const { moments, at } = readingPositionStore.get()
  const momentIndex = moments.findIndex(({ links }) => links.includes(instant))
  selectMoment(momentIndex < 0 ? at : momentIndex, instant)
  if (momentIndex >= 0 || !seekToFlashcard(instant))
    void showMoment(momentIndex < 0 ? at : momentIndex, instant)
  showWindowView('run')
}

/** Shows the run of a paragraph whose slider has moved. Without a link, it shows the run's end. */
export function showSliderRun(run: RunReference): void {
  const { moments, at: before, chosen } = readingPositionStore.get()
  const isInParagraph = (link: EventLink) => link.run?.sliderParagraph === run.sliderParagraph
  const at = moments.findIndex(({ links }) => links.some(isInParagraph))
  const link = (chosen && isInParagraph(chosen) ? chosen : moments[at]?.eventLinks[0]) ?? {
    run,
    selector: 'end',
    pane: null,
    after: null,
  }
  forgetChosenSettings()
  selectMoment(at < 0 ? before : at, link)
  void showMoment(at, link, 'slider')
}

/** Makes a question the current moment, so that the text beside its result is marked. */
export function markQuestionAsCurrent(question: ParsedPredictionQuestion): void {
  const at = readingPositionStore.get().moments.findIndex((moment) => moment.question === question)
  selectMoment(at, null)
}

/** Shows a question's run up to the last event before its outcome, unless it is answered. */
export function showQuestion(question: ParsedPredictionQuestion): Promise<void> {
  markQuestionAsCurrent(question)
  return showMoment(readingPositionStore.get().at)
}

/**
 * Shows the moment of an open question that the user points at. A question near the start of a
 * lesson can be answered before any scrolling has made it current.
 */
export function showOpenQuestion(question: ParsedPredictionQuestion): void {
  const { moments, at: before } = readingPositionStore.get()
  const at = moments.findIndex((moment) => moment.question === question)
  if (at <= before || labLayoutStore.get().layout !== 'read' || labStore.get().isEmbedded) return
  chosenPx = scrollArea?.scrollTop ?? -1
  setCurrentMoment(at)
}

/** Shows the first moment of a section that the user opens. */
export function showFirstMomentIn(section: HTMLElement): void {
  const first = queryMoments(section).find((element) => element.closest('[hidden]') === null)
  if (first === undefined) return
  chosenPx = scrollArea?.scrollTop ?? -1
  setCurrentMoment(Number(first.dataset.moment))
}

/** Turns follow mode on, and keeps a moment current until the user scrolls. */
function selectMoment(at: number, chosen: EventLink | null): void {
  chosenPx = scrollArea?.scrollTop ?? -1
  lessonFollowModeStore.set({ isLeading: true })
  readingPositionStore.set({ at, chosen })
}

/** Moves to the next or previous caption. Moving past a question skips it. */
export function goToAdjacentCaption(by: 1 | -1): void {
  const reading = readingPositionStore.get()
  const captions = extractLessonCaptions(reading.moments)
  const next = captions[findCurrentCaptionIndex(captions, reading) + by]
  if (next === undefined) return
  for (const question of findUnanswered(Math.max(0, reading.at), next.at)) skipQuestion(question)
  if (next.inlines === null) {
    goToLessonRunAnchor(next.at)
    return
  }
  if (scrollArea !== null) scrollToMoment(scrollArea, next.at)
  seekToEventLink(next.eventLink)
}

/** Scrolls a moment to the reading line and seeks to it. */
export function goToLessonRunAnchor(at: number): void {
  if (scrollArea !== null) scrollToMoment(scrollArea, at)
  chosenPx = scrollArea?.scrollTop ?? -1
  readingPositionStore.set({ at, chosen: null })
  resumeLessonFollowMode()
}

/** Returns the index of the current caption, or -1 before the first. */
export function findCurrentCaptionIndex(
  captions: readonly LessonCaption[],
  { at, chosen }: LessonReadingPosition,
): number {
  const exact = captions.findIndex(({ eventLink }) => eventLink === chosen)
  return exact < 0 ? captions.findIndex((caption) => caption.at === at) : exact
}

/** Opens a lesson. The reading position is preserved if the lab is the same. */
export function openLesson(lab: LabDescription, blocks: readonly MarkdownBlock[]): void {
  const { lab: before, at } = readingPositionStore.get()
  const isSame = before?.id === lab.id
  lessonBlocks = blocks
  readingPositionStore.set({
    lab,
    moments: extractLessonRunAnchors(blocks),
    ...(isSame ? {} : { at: -1, chosen: null }),
  })
  // There is no scroll container when all panes are open. A course note chooses its own moment.
  if (scrollArea === null && (!isSame || at < 0) && !labStore.get().isEmbedded)
    setCurrentMoment(findSavedMoment(lab.id))
}

/** Skips a question on the way to later text, which is rendered before this function returns. */
function skipQuestion(question: ParsedPredictionQuestion): void {
  const { lab } = readingPositionStore.get()
  if (lab === null || !isQuestionUnanswered(lab.id, question)) return
  flushSync(() => recordPredictionAnswer(lab.id, question, 'passed'))
  if (question !== coveredQuestion?.question) return
  coveredQuestion = null
  runStore.uncover()
}

/** Resets a question and hides its answer again. */
export function resetQuestion(question: ParsedPredictionQuestion): void {
  const { lab, moments } = readingPositionStore.get()
  if (lab === null) return
  recordPredictionAnswer(lab.id, question, null)
  const at = moments.findIndex((moment) => moment.question === question)
  readingPositionStore.set({ at, chosen: null })
  resumeLessonFollowMode()
}

/** Opens the section that contains an element, and skips the questions that hide it. */
export function revealLessonElement(element: HTMLElement): void {
  element.closest('details')?.setAttribute('open', '')
  if (element.closest('[hidden]') === null) return
  const after = element.closest<HTMLElement>('[data-after]')?.dataset.after ?? ''
  for (const at of after.split(' ')) {
    for (const question of findUnanswered(Number(at), Number(at) + 1)) skipQuestion(question)
  }
}

/** Returns the unanswered questions from moment `from` up to, but not including, moment `to`. */
export function findUnanswered(from: number, to?: number): readonly ParsedPredictionQuestion[] {
  const { lab, moments } = readingPositionStore.get()
  return moments.slice(Math.max(0, from), to).flatMap(({ question }) => {
    const isUnanswered = question !== null && lab !== null && isQuestionUnanswered(lab.id, question)
    return isUnanswered && findRunForQuestion(question, lab) !== null ? [question] : []
  })
}

async function showMoment(at: number, chosen?: EventLink, cause?: SeekCause): Promise<void> {
  const { lab, moments } = readingPositionStore.get()
  const moment = moments[at]
  // Another lab may have been opened in the meantime.
  if (lab === null || lab.id !== labStore.get().id) return
  const isInMoment = chosen === undefined || moment?.eventLinks.includes(chosen)
  if (moment === undefined || !isInMoment) {
    if (chosen !== undefined)
      await seekToLessonRunAnchor({ eventLinks: [chosen] }, null, lab, chosen, cause)
    return
  }
  coveredQuestion = findUpcomingQuestion(moments, at, (question) =>
    isQuestionUnanswered(lab.id, question),
  )
  if (chosen !== undefined) await seekToLessonRunAnchor(moment, coveredQuestion, lab, chosen, cause)
  else
    await seekToLessonRunAnchor(
      moment,
      coveredQuestion,
      lab,
      findQuestionLink(moment, lab),
      'reading',
    )
}

/** In Read, a question shows the last event before its outcome, or the outcome once answered. */
function findQuestionLink(
  { question, eventLinks }: LessonRunAnchor,
  lab: LabDescription,
): EventLink | undefined {
  if (question === null || labLayoutStore.get().layout !== 'read') return undefined
  const answer = predictionAnswerStore.get().answers.get(getQuestionKey(lab.id, question))
  const right = typeof answer === 'object' ? answer.verdict?.right : undefined
  const option = question.answers.find(({ children }) =>
    right?.includes(inlinesToPlainText(children)),
  )
  return option?.at ?? eventLinks.at(-1)
}

/** Updates the reading position as `area` scrolls, and highlights the current paragraph. */
export function useLessonScrollSync(
  area: RefObject<HTMLElement | null>,
  blocks: readonly MarkdownBlock[],
  { summary: { description } }: LabContents,
): void {
  const isFirstRender = useRef(true)
  useEffect(() => {
    const element = area.current
    if (element === null || description === null) return
    scrollArea = element
    openLesson(description, blocks)
    const { at } = readingPositionStore.get()
    // A short lesson may not scroll far enough to bring the saved moment to the reading line.
    let resumed: typeof lastScroll | undefined
    if (isFirstRender.current) {
      // The position may have changed while the lesson was unmounted.
      const saved = findSavedMoment(description.id)
      if (at < 0 && saved > 0) {
        scrollToMoment(element, saved)
        if (element.querySelector(`[data-moment="${saved}"]`)?.closest('[hidden]') === null)
          resumed = { at: saved, scrollTop: element.scrollTop }
      } else if (at >= 0 && at === lastScroll.at) element.scrollTop = lastScroll.scrollTop
      else if (at >= 0) scrollToMoment(element, at)
    }
    // Returning to a lab keeps its reading position, but not its run.
    let mayNeedRun = isFirstRender.current && at >= 0
    isFirstRender.current = false
    let timer: ReturnType<typeof setTimeout> | undefined
    let restingPx = element.scrollTop
    const updateAfter = (delayMs: number) => {
      clearTimeout(timer)
      timer = setTimeout(() => {
        // The lesson is hidden behind another tab.
        if (element.clientHeight === 0) return
        // Scrolling that was caused by choosing a moment must not override that choice.
        if (element.scrollTop === chosenPx) return
        const distancePx =
          delayMs === 0 ? 0 : element.scrollTop - (chosenPx < 0 ? restingPx : chosenPx)
        restingPx = element.scrollTop
        chosenPx = -1
        if (element.scrollTop !== resumed?.scrollTop) resumed = undefined
        const at = resumed?.at ?? findCurrentMoment(element, distancePx)
        lastScroll = { at, scrollTop: element.scrollTop }
        const isUnchanged = at === readingPositionStore.get().at
        if (at >= 0) setCurrentMoment(at)
        if (mayNeedRun && isUnchanged && runStore.state.phase === 'idle') syncViewToLesson()
        mayNeedRun = false
      }, delayMs)
    }
    const scheduleUpdate = () => updateAfter(debounceMs)
    updateAfter(0)
    element.addEventListener('scroll', scheduleUpdate, { passive: true })
    return () => {
      scrollArea = null
      clearTimeout(timer)
      element.removeEventListener('scroll', scheduleUpdate)
    }
  }, [area, blocks, description])
  const at = useStore(readingPositionStore, (state) => state.at)
  // An answer can reveal the current paragraph, so it must trigger a render.
  useStore(predictionAnswerStore, ({ answers }) => answers)
  useEffect(() => {
    for (const element of area.current ? queryMoments(area.current) : []) {
      element.classList.toggle('current', element.dataset.moment === String(at))
    }
  })
}

const queryMoments = (area: HTMLElement) => [...area.querySelectorAll<HTMLElement>('[data-moment]')]
const getRelativeTop = (area: HTMLElement, element: HTMLElement) =>
  element.getBoundingClientRect().top - area.getBoundingClientRect().top

function findCurrentMoment(area: HTMLElement, distancePx: number): number {
  const { scrollTop, scrollHeight, clientHeight: heightPx } = area
  const linePx = computeReadingLinePx(scrollTop, scrollHeight - heightPx, heightPx)
  const steps = queryMoments(area)
    .filter((element) => element.closest('[hidden], details:not([open])') === null)
    .map((element) => {
      const topPx = getRelativeTop(area, element)
      return { at: Number(element.dataset.moment), topPx, bottomPx: topPx + element.offsetHeight }
    })
  // At the top, no further scroll could reach the remaining steps one by one.
  const at = scrollTop === 0 ? -1 : readingPositionStore.get().at
  return chooseReadingStep(steps, { at, distancePx, linePx, heightPx })
}

/** Scrolls so that the moment becomes the current one. */
function scrollToMoment(area: HTMLElement, at: number): void {
  const element = queryMoments(area).find(({ dataset }) => Number(dataset.moment) === at)
  if (element === undefined) return
  element.closest('details')?.setAttribute('open', '')
  const { scrollTop, scrollHeight, clientHeight } = area
  const positionPx = scrollTop + getRelativeTop(area, element)
  area.scrollTop = computeScrollForReadingLine(
    positionPx + 4,
    scrollHeight - clientHeight,
    clientHeight,
  )
}
