/** Opens the lab of the selected note, and shows its run in the tab that the learner chose. */
import { useEffect, useState } from 'react'
import type { EventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import { labStore } from '../../base/store/lab.ts'
import { labLayoutStore, showLabLayout } from '../../base/store/lab-layout.ts'
import { openLab } from '../../base/store/open-lab.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import { useStore } from '../../create-store.ts'
import { seekToLessonRunAnchor } from '../../panes/lesson/seek-to-lesson-event.ts'
import { lessonFollowModeStore } from '../../workspace/current-run/lesson-follow-mode.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { applyNoteEdit, undoUntouchedEdit } from './note-edit.ts'
import { applyNoteSlider } from './note-slider.ts'
import { chooseSuggestionTab, chosenTabStore, showNoteTab } from './note-tabs.ts'
import type { DisplayedNote } from './parse-note-text.ts'

/** What the stage shows. Setting a new object plays the link again. */
export interface NoteCue {
  readonly note: DisplayedNote
  /** The link that the learner clicked, if any. */
  readonly link?: EventLink | undefined
  readonly appliesEdit?: boolean
}

/** Trace opens the note's own request, unless the learner has clicked the link of another event. */
export const tracesNoteRequest = ({ note, link }: NoteCue): boolean =>
  !link || (link === note.links[0] && ['end', note.pairing?.request].includes(link.selector))

/** Returns whether the cue's run is displayed. */
export function useNoteRun(cue: NoteCue): boolean {
  const { note } = cue
  const lab = (note.links[0] && note.lesson?.lab) ?? null
  useEffect(() => {
    const host = new AbortController()
    const leave = () => host.abort()
    const open = async () => {
      await undoUntouchedEdit()
      if (!host.signal.aborted)
        await openLab({ lab, layout: 'read', revision: 'current' }, host.signal)
    }
    open().catch(showError)
    // A command that needs Solve or Explore continues on the lab's own page.
    const unsubscribe = labLayoutStore.subscribe(() => {
      if (labLayoutStore.get().layout !== 'read') labStore.set({ isEmbedded: false })
    })
    addEventListener('hashchange', leave, { signal: host.signal })
    return () => {
      leave()
      unsubscribe()
    }
  }, [lab])

  const [shown, setShown] = useState<NoteCue | null>(null)
  const isOpen = useStore(labStore, ({ contents }) => contents?.summary.description?.id === lab)
  useEffect(() => {
    const description = labStore.get().contents?.summary.description
    const link = cue.link ?? note.links[0]
    if (!isOpen || !description || !link) return
    let isWanted = true
    const show = async () => {
      await undoUntouchedEdit()
      if (!isWanted) return
      showLabLayout('read')
      // A note describes the shipped code and settings, so the learner's own run does not stay.
      if (!lessonFollowModeStore.get().isLeading) runStore.clear()
      lessonFollowModeStore.set({ isLeading: true })
      await seekToLessonRunAnchor({ eventLinks: [link] }, null, description, cue.link)
      if (!isWanted) return
      if (cue.appliesEdit) chosenTabStore.set({ tab: chooseSuggestionTab(note) })
      if (!panesStore.get().instrument?.isLinked) showNoteTab(note)
      if (cue.appliesEdit) applyNoteEdit(note)
      setShown(cue)
      if (cue.appliesEdit) await applyNoteSlider(note)
    }
    show().catch(showError)
    return () => {
      isWanted = false
      setShown(null)
    }
  }, [cue, isOpen])
  return isOpen && shown === cue
}
