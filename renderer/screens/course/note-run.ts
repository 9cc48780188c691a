/** Opens the lab of the selected note, and shows its run in the tab that the learner chose. */

import { useEffect, useLayoutEffect, useState } from 'react'
import type { EventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import { labStore } from '../../base/store/lab.ts'
import { labLayoutStore, showLabLayout } from '../../base/store/lab-layout.ts'
import { openLab } from '../../base/store/open-lab.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'
import { figureCueStore } from '../../panes/figure/figure-cue.ts'
import { resumeAnswer } from '../../panes/lesson/answer-question.ts'
import {
  findUndecidedAnswer,
  isQuestionUnanswered,
  stopWaitingForLab,
} from '../../panes/lesson/quiz-answers.ts'
import { openLesson, showQuestion } from '../../panes/lesson/reading-position.ts'
import { seekToLessonRunAnchor } from '../../panes/lesson/seek-to-lesson-event.ts'
import { lessonFollowModeStore } from '../../workspace/current-run/lesson-follow-mode.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { writtenCaptionStore } from '../../workspace/current-run/written-captions.ts'
import { closeSuggestion } from '../read/close-suggestion.ts'
import { applyNoteSlider } from './note-slider.ts'
import {
  chooseOpeningTab,
  chooseParameterTab,
  chosenTabStore,
  listNoteTabs,
  showNoteTab,
} from './note-tabs.ts'
import type { DisplayedNote } from './parse-note-text.ts'

/** What the stage shows. Setting a new object plays the link again. */
export interface NoteCue {
  readonly note: DisplayedNote
  /** The link that the learner clicked, if any. */
  readonly link?: EventLink | undefined
  /** Sets the parameter that the note suggests. */
  readonly setsParameter?: boolean
  readonly onShown?: () => void
}

/** Trace opens the note's own request, unless the learner has clicked the link of another event. */
export const tracesNoteRequest = ({ note, link }: NoteCue): boolean =>
  !link || (link === note.links[0] && ['end', note.pairing?.request].includes(link.selector))

/** Returns whether the cue's run is displayed. */
export function useNoteRun(cue: NoteCue): boolean {
  const { note } = cue
  const lab = ((cue.link ?? note.links[0]) && note.lesson?.lab) ?? null
  useLayoutEffect(() => chosenTabStore.set({ preferred: null }), [])
  useLayoutEffect(() => chooseOpeningTab(note), [note])
  useEffect(() => {
    const host = new AbortController()
    const leave = () => host.abort()
    openLab({ lab, layout: 'read' }, host.signal).catch(showError)
    // A command that needs Solve or Explore continues on the lab's own page.
    const unsubscribe = labLayoutStore.subscribe(() => {
      if (labLayoutStore.get().layout !== 'read') labStore.set({ isEmbedded: false })
    })
    addEventListener('hashchange', leave, { signal: host.signal })
    return () => {
      leave()
      unsubscribe()
      writtenCaptionStore.set({ figure: null, trace: null })
    }
  }, [lab])

  useEffect(() => {
    const { question } = note
    if (lab && question && cue.onShown) return () => stopWaitingForLab(lab, question)
  }, [cue])

  const [shown, setShown] = useState<NoteCue | null>(null)
  const isOpen = useStore(labStore, ({ contents }) => contents?.summary.description?.id === lab)
  useEffect(() => {
    const description = labStore.get().contents?.summary.description
    const link = cue.link ?? note.links[0]
    if (!isOpen || !description || !link) return
    let isWanted = true
    const show = async () => {
      closeSuggestion()
      showLabLayout('read')
      // A note describes the shipped code and settings, so the learner's own run does not stay.
      if (!lessonFollowModeStore.get().isLeading) runStore.clear()
      lessonFollowModeStore.set({ isLeading: true })
      // The lesson's questions and sliders work in the note as they do in the lesson.
      openLesson(description, note.source?.blocks ?? [])
      const { question } = note
      const isAsking =
        question &&
        (isQuestionUnanswered(description.id, question) ||
          findUndecidedAnswer(description.id, question) !== undefined)
      if (isAsking && !cue.link) await showQuestion(question)
      else await seekToLessonRunAnchor({ eventLinks: [link] }, null, description, cue.link)
      if (!isWanted) return
      const text = !isAsking && link === note.links[0] && note.pairing?.captions.figure
      const row = figureCueStore.get().cue?.row ?? 0
      writtenCaptionStore.set({
        figure: text ? { reader: runStore.state.reader, row, text } : null,
        trace: null,
      })
      // The code does not show the event of a link.
      if (cue.link && chosenTabStore.get().tab === 'code' && !chosenTabStore.get().preferred)
        chosenTabStore.set({ tab: listNoteTabs(note).find((tab) => tab !== 'code') ?? 'code' })
      if (cue.setsParameter) chosenTabStore.set({ tab: chooseParameterTab(note) })
      if (!panesStore.get().instrument?.isLinked) showNoteTab(note)
      setShown(cue)
      cue.onShown?.()
      if (cue.setsParameter) await applyNoteSlider(note)
      // A question that has opened the note evaluates its own answer.
      else if (question && !cue.link && !cue.onShown) await resumeAnswer(question, description)
    }
    show().catch(showError)
    return () => {
      isWanted = false
      setShown(null)
    }
  }, [cue, isOpen])
  return isOpen && shown === cue
}
