import { useEffect, useState } from 'react'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { parseLabUrlHash } from '../../base/store/url-state.ts'
import { parseHelpUrlHash } from '../help/help-url.ts'
import {
  formatReviewUrlHash,
  parseReviewUrlHash,
  type ReviewSelection,
} from '../study/review-url.ts'
import { HomePage } from './HomePage.tsx'

const ReviewPage = createLazyComponent(
  async () => (await import('../study/ReviewPage.tsx')).ReviewPage,
)
const HelpPage = createLazyComponent(async () => (await import('../help/HelpPage.tsx')).HelpPage)

/** Shows the home page, the review page, or a help page while no lab is open. */
export function StartPage() {
  const [selection, setSelection] = useState(() => parseReviewUrlHash(location.hash))
  const [help, setHelp] = useState(() => parseHelpUrlHash(location.hash))
  useEffect(() => {
    const readUrl = () => {
      // The current page stays until a requested lab replaces it, so the home page does not flash.
      if (parseLabUrlHash(location.hash).lab !== null) return
      setSelection(parseReviewUrlHash(location.hash))
      setHelp(parseHelpUrlHash(location.hash))
    }
    window.addEventListener('hashchange', readUrl)
    return () => window.removeEventListener('hashchange', readUrl)
  }, [])
  const select = (next: ReviewSelection) => {
    setSelection(next)
    location.replace(formatReviewUrlHash(next))
  }
  if (help) return <HelpPage address={help} />
  return selection ? <ReviewPage selection={selection} onSelect={select} /> : <HomePage />
}
