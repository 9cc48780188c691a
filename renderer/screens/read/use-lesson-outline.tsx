/** Places the open lesson in the interview path or in its chapter of the catalog. */

import { useEffect, useMemo } from 'react'
import { listCollapsedSections } from '../../../app/content/lesson/lesson-outline.ts'
import {
  extractMarkdownSection,
  parseMarkdownBlocks,
} from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { inlinesToPlainText } from '../../../app/content/lesson/parse-markdown-inline.ts'
import { isStepDone } from '../../../app/progress/study/study-plan.ts'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { labStore } from '../../base/store/lab.ts'
import { pathUrlHash } from '../../base/store/main-pages.ts'
import { usePreference } from '../../base/store/preferences.ts'
import { useStore } from '../../create-store.ts'
import { showLessonHeading, showLessonTab } from '../../panes/lesson/note-navigation.ts'
import { findMomentHeading, readingPositionStore } from '../../panes/lesson/reading-position.ts'
import { areaStore } from '../study/area-store.ts'
import { ensureCardsLoaded } from '../study/flashcard-store.ts'
import { interviewPathId } from '../study/next-step.ts'
import { ProgressMark } from '../study/ProgressMark.tsx'
import { formatSubjectTitle } from '../study/subject-labels.ts'
import { type Subject, useSubjects } from '../study/subjects.ts'
import type { OutlineContent, OutlineItem } from './Outline.tsx'

function useSections(): OutlineItem[] {
  const markdown = useStore(labStore, ({ contents }) => contents?.note.markdown ?? '')
  const current = useStore(readingPositionStore, ({ at }) => findMomentHeading(Math.max(0, at)))
  const headings = useMemo(() => {
    const [lesson] = extractMarkdownSection(parseMarkdownBlocks(markdown), 'exercises')
    const deeper = listCollapsedSections(lesson).map(({ heading }) => heading)
    return lesson
      .filter((block) => block.kind === 'heading')
      .filter((block) => (block.level <= 2 && block.id !== 'go-deeper') || deeper.includes(block))
  }, [markdown])
  const showStart = () => showLessonTab('lesson', { selector: '.lesson h1' })
  return [
    { key: '', label: t('note.introduction'), target: showStart, isCurrent: current === '' },
    ...headings.map(({ id, children }) => {
      const label = inlinesToPlainText(children)
      return { key: id, label, target: () => showLessonHeading(id), isCurrent: label === current }
    }),
  ]
}

export function useLessonOutline(): OutlineContent {
  const lab = useStore(labStore, ({ id }) => id)
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const cameFromLabs = useStore(areaStore, ({ origin }) => origin === 'labs')
  const followsPath = usePreference('course') === interviewPathId
  const { subjects, steps, units } = useSubjects()
  const sections = useSections()
  useEffect(() => void ensureCardsLoaded(), [])
  const toItem = (subject: Subject): OutlineItem => ({
    key: formatSubjectTitle(subject),
    label: formatSubjectTitle(subject),
    lead: <ProgressMark subject={subject} isLabeled />,
    ...(subject.id === lab
      ? { target: sections[0]!.target, isCurrent: true, children: sections }
      : { target: subject.href }),
  })
  const unit = steps.find(({ id }) => id === lab)?.unit
  if (unit === undefined || !followsPath || cameFromLabs) {
    const chapter = catalogue?.chapters.find(({ labs }) => labs.includes(lab ?? ''))
    const items = chapter?.labs.flatMap((id) => subjects.filter((other) => other.id === id))
    return { title: chapter?.title, items: items?.map(toItem) ?? sections }
  }
  const items = units.map(({ title }, index): OutlineItem => {
    const own = steps.filter((step) => step.unit === index)
    return {
      key: title,
      label: title,
      lead: index + 1,
      target: (own.find((step) => !isStepDone(step)) ?? own[0])?.href ?? pathUrlHash,
      ...(index === unit && { isCurrent: true, children: own.map(toItem) }),
    }
  })
  return { title: <a href={pathUrlHash}>{t('paths.interview')}</a>, items }
}
