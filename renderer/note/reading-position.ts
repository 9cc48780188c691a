/** Where the lesson is being read, and what the stage shows of it. */
import { type RefObject, useEffect, useRef } from 'react'
import { flushSync } from 'react-dom'
import type { LabContents } from '../../app/contract/api.ts'
import type { Block, Question } from '../../app/note/parse-blocks.ts'
import type { Instant } from '../../app/note/resolve-instant.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { createStore, useStore } from '../create-store.ts'
import { followingStore } from '../current-run/follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { labStore } from '../store/lab.ts'
import { showView } from '../store/view.ts'
import { type Caption, captionsIn } from './captions.ts'
import { isCardOpen, leadByCard } from './card.ts'
import { type Moment, momentsIn, questionAhead } from './moments.ts'
import { isOpen, saidStore, say } from './quiz-answers.ts'
import { readingLine, scrollFor } from './reading-line.ts'
import { lead } from './seek-to-moment.ts'
import { decidingRun } from './spoilers.ts'

/** The stage changes when scrolling has rested so long, never during it. */
const restMs = 150

/** What is read. */
export interface Reading {
  readonly lab: LabDescription | null
  /** Of the open lesson. */
  readonly moments: readonly Moment[]
  /** The one that is being read; −1 before the first. */
  readonly at: number
  /** The instant that was chosen in it, if one was. */
  readonly chosen: Instant | null
}

/** The open lesson, and where it is being read. */
export const readingStore = createStore<Reading>({ lab: null, moments: [], at: -1, chosen: null })

/** Where scrolling came to rest, and the moment that was read there. */
let rested = { at: -1, scrollTop: 0 }

/** The lesson as it is drawn, and how far it was scrolled when an instant was chosen in it. */
let shown: HTMLElement | null = null
let chosenPx = -1

/** Where a lesson is to be read on when it opens, if the reader asked for that. */
let resumed: { readonly lab: string; readonly moment: number } | null = null

/** Has the lesson of a lab open at one of its moments, once. */
export function resumeAt(lab: string, moment: number): void {
  resumed = { lab, moment }
}

/** The question whose answer is covered. */
let asked: Moment | null = null

/** Reads on at a moment: the stage goes there, if the text has it. */
export function readAt(at: number): void {
  const { at: before } = readingStore.get()
  readingStore.set({ at, chosen: null })
  if (at !== before && followingStore.get().isLeading) show(at)
}

/** Gives the stage back to the text. */
export function followAgain(): void {
  followingStore.set({ isLeading: true })
  if (!leadByCard()) show(readingStore.get().at)
}

/** The lesson leads again after a card did, if the stage was not taken meanwhile. */
export function leadAgain(): void {
  if (followingStore.get().isLeading) show(readingStore.get().at)
}

/** Leads to an instant that was chosen in the text. */
export function leadTo(instant: Instant): void {
  chosenPx = shown?.scrollTop ?? -1
  const { moments, at } = readingStore.get()
  const own = moments.findIndex(({ links }) => links.includes(instant))
  readingStore.set({ at: own < 0 ? at : own, chosen: instant })
  followingStore.set({ isLeading: true })
  if (own >= 0 || !leadByCard(instant)) show(own < 0 ? at : own, instant)
  showView('run')
}

/**
 * Reads the next sentence that names an instant, or the one before. Who reads past a question so
 * goes on without an answer.
 */
export function readOn(by: 1 | -1): void {
  const reading = readingStore.get()
  const captions = captionsIn(reading.moments)
  const next = captions[captionRead(captions, reading) + by]
  if (next === undefined) return
  for (const question of openIn(Math.max(0, reading.at), next.at)) goOn(question)
  if (shown !== null) scrollToMoment(shown, next.at)
  leadTo(next.instant)
}

/** Brings a moment to the reading line, and the stage to that moment. */
export function goToMoment(at: number): void {
  if (shown !== null) scrollToMoment(shown, at)
  chosenPx = shown?.scrollTop ?? -1
  readingStore.set({ at, chosen: null })
  followAgain()
}

/** Place of the sentence that is read; −1 before the first. */
export function captionRead(captions: readonly Caption[], { at, chosen }: Reading): number {
  const exact = captions.findIndex(({ instant }) => instant === chosen)
  return exact < 0 ? captions.findIndex((caption) => caption.at === at) : exact
}

/** Takes a lesson to read; where it is being read stays, if it is the same. */
export function openLesson(lab: LabDescription, blocks: readonly Block[]): void {
  const { lab: before, at } = readingStore.get()
  const isSame = before?.id === lab.id
  readingStore.set({ lab, moments: momentsIn(blocks), ...(isSame ? {} : { at: -1, chosen: null }) })
  // Nothing is scrolled where all panes are open.
  if (shown === null && (!isSame || at < 0)) readAt(0)
}

/**
 * Goes on without an answer: to that question, else to the one whose answer is covered, or the next
 * one. Its text is there when this returns.
 */
export function goOn(question = asked?.question ?? openIn(readingStore.get().at)[0]): void {
  if (isCardOpen()) {
    runStore.uncover()
    return
  }
  const { lab } = readingStore.get()
  if (lab === null || question === undefined || !isOpen(lab.id, question)) return
  flushSync(() => say(lab.id, question, 'passed'))
  if (question !== asked?.question) return
  asked = null
  runStore.uncover()
}

/** Asks a question again: its answer is covered as it was. */
export function askAgain(question: Question): void {
  const { lab, moments } = readingStore.get()
  if (lab === null) return
  say(lab.id, question, null)
  const at = moments.findIndex((moment) => moment.question === question)
  readingStore.set({ at, chosen: null })
  followAgain()
}

/** Goes on without an answer to the questions that withhold a place of the lesson. */
export function readPast(place: HTMLElement): void {
  const after = place.closest<HTMLElement>('[data-after]')?.dataset.after ?? ''
  for (const at of after.split(' ')) {
    for (const question of openIn(Number(at), Number(at) + 1)) goOn(question)
  }
}

/** Questions that wait for an answer, of the moments from one to before another. */
function openIn(from: number, to?: number): readonly Question[] {
  const { lab, moments } = readingStore.get()
  return moments.slice(Math.max(0, from), to).flatMap(({ question }) => {
    const waits = question !== null && lab !== null && isOpen(lab.id, question)
    return waits && decidingRun(question, lab) !== null ? [question] : []
  })
}

function show(at: number, chosen?: Instant): void {
  const { lab, moments } = readingStore.get()
  const moment = moments[at]
  // Another lab may be open by now.
  if (lab === null || lab.id !== labStore.get().id) return
  const isOwn = chosen === undefined || moment?.instants.includes(chosen)
  if (moment === undefined || !isOwn) {
    if (chosen !== undefined) lead({ instants: [chosen] }, null, lab, chosen)
    return
  }
  asked = questionAhead(moments, at, (question) => isOpen(lab.id, question))
  lead(moment, asked, lab, chosen)
}

/** Lets the text of a scroll area lead, and marks the paragraph that is read. */
export function useReading(
  area: RefObject<HTMLElement | null>,
  blocks: readonly Block[],
  { summary: { description } }: LabContents,
): void {
  const isNew = useRef(true)
  useEffect(() => {
    const element = area.current
    if (element === null || description === null) return
    shown = element
    openLesson(description, blocks)
    const { at } = readingStore.get()
    if (isNew.current) {
      // The text was away, and may have been read on meanwhile.
      if (resumed?.lab === description.id) scrollToMoment(element, resumed.moment)
      else if (at >= 0 && at === rested.at) element.scrollTop = rested.scrollTop
      else if (at >= 0) scrollToMoment(element, at)
    }
    isNew.current = false
    resumed = null
    let timer: ReturnType<typeof setTimeout> | undefined
    const rest = () => {
      clearTimeout(timer)
      timer = setTimeout(() => {
        // Behind another part of the text nothing is read.
        if (element.clientHeight === 0) return
        // What was scrolled past on the way to what was chosen is not meant.
        if (element.scrollTop === chosenPx) return
        chosenPx = -1
        const at = momentRead(element)
        rested = { at, scrollTop: element.scrollTop }
        if (at >= 0) readAt(at)
      }, restMs)
    }
    rest()
    element.addEventListener('scroll', rest, { passive: true })
    return () => {
      shown = null
      clearTimeout(timer)
      element.removeEventListener('scroll', rest)
    }
  }, [area, blocks, description])
  const at = useStore(readingStore, (state) => state.at)
  // What was said brings text, and perhaps the paragraph that is read.
  useStore(saidStore, ({ said }) => said)
  useEffect(() => {
    for (const one of area.current ? momentsOf(area.current) : []) {
      one.classList.toggle('current', one.dataset.moment === String(at))
    }
  })
}

const momentsOf = (area: HTMLElement) => [...area.querySelectorAll<HTMLElement>('[data-moment]')]
const topIn = (area: HTMLElement, one: HTMLElement) =>
  one.getBoundingClientRect().top - area.getBoundingClientRect().top

function momentRead(area: HTMLElement): number {
  const { scrollTop, scrollHeight, clientHeight } = area
  const line = readingLine(scrollTop, scrollHeight - clientHeight, clientHeight)
  const all = momentsOf(area).filter((one) => one.closest('[hidden]') === null)
  const read =
    all.findLast((one) => topIn(area, one) <= line) ??
    all.find((one) => topIn(area, one) < clientHeight)
  return read === undefined ? -1 : Number(read.dataset.moment)
}

/** Scrolls so that this moment is the one that is read. */
function scrollToMoment(area: HTMLElement, at: number): void {
  const element = momentsOf(area).find(({ dataset }) => Number(dataset.moment) === at)
  if (element === undefined) return
  const { scrollTop, scrollHeight, clientHeight } = area
  const place = scrollTop + topIn(area, element)
  area.scrollTop = scrollFor(place + 4, scrollHeight - clientHeight, clientHeight)
}
