import { useEffect } from 'react'
import { parseCourseUrlHash } from '../../../app/content/course/course-url.ts'
import { parseNotebookUrlHash } from '../../../app/content/notebook/notebook-url.ts'
import { createLazyPage } from '../../base/controls/lazy-component.tsx'
import { findMainPage, pathUrlHash } from '../../base/store/main-pages.ts'
import { parseRaceUrlHash } from '../../base/store/race-url.ts'
import { useWorkVersion } from '../../base/store/watch-saved-work.ts'
import { useStore } from '../../create-store.ts'
import { DesignPage } from '../catalog/DesignPage.tsx'
import { LabsPage } from '../catalog/LabsPage.tsx'
import { parseHelpUrlHash } from '../help/help-url.ts'
import { ensureCardsLoaded, flashcardStore, loadCardsAndReviews } from '../study/flashcard-store.ts'
import { pageLocationStore } from '../study/page-location.ts'
import { ReviewPage } from '../study/ReviewPage.tsx'
import { parseReviewUrlHash, parseRevisitUrlHash } from '../study/review-url.ts'
import { loadStudyResults } from '../study/study-results.ts'
import { HomePage } from './HomePage.tsx'
import { PathPage } from './PathPage.tsx'

const ReviewSheetPage = createLazyPage(
  async () => (await import('../study/ReviewSheetPage.tsx')).ReviewSheetPage,
)
const RevisitPage = createLazyPage(
  async () => (await import('../study/RevisitPage.tsx')).RevisitPage,
)
const CoursePage = createLazyPage(async () => (await import('../course/CoursePage.tsx')).CoursePage)
const NotebookScreen = createLazyPage(
  async () => (await import('../notebook/NotebookScreen.tsx')).NotebookScreen,
)
const RacePage = createLazyPage(async () => (await import('../races/RacePage.tsx')).RacePage)
const HelpPage = createLazyPage(async () => (await import('../help/HelpPage.tsx')).HelpPage)

/** Shows a main page or a help page while no lab is open. */
export function StartPage() {
  const hash = useStore(pageLocationStore, (state) => state.hash)
  // The cards of a custom lab can have changed in that lab.
  useEffect(
    () => void (flashcardStore.get().cards ? loadCardsAndReviews() : ensureCardsLoaded()),
    [],
  )
  // The learner can miss a question on one of these pages, in a course note.
  const versions = [useWorkVersion('predictions'), useWorkVersion('interviews')]
  useEffect(() => void loadStudyResults(), [hash, ...versions])
  const help = parseHelpUrlHash(hash)
  if (help) return <HelpPage address={help} />
  const sheet = parseReviewUrlHash(hash)
  if (sheet) return <ReviewSheetPage selection={sheet} />
  const subject = parseRevisitUrlHash(hash)
  if (subject) return <RevisitPage key={subject} id={subject} />
  const race = parseRaceUrlHash(hash)
  if (race) return <RacePage address={race} />
  if (parseCourseUrlHash(hash)) return <CoursePage />
  if (parseNotebookUrlHash(hash)) return <NotebookScreen />
  if (hash === pathUrlHash) return <PathPage />
  switch (findMainPage(hash)) {
    case 'labs':
      return <LabsPage />
    case 'design':
      return <DesignPage />
    case 'review':
      return <ReviewPage />
    default:
      return <HomePage />
  }
}
