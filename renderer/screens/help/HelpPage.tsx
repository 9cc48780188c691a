import { Fragment, type MouseEvent, useEffect, useMemo, useRef } from 'react'
import { parseMarkdownBlocks } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { t } from '../../base/i18n/translate.ts'
import { emptyLessonContext, MarkdownBlocks } from '../../panes/lesson/MarkdownBlocks.tsx'
import { formatHelpUrlHash, type HelpAddress, licensesPage } from './help-url.ts'
import { Licenses } from './Licenses.tsx'
import { splitPageAtImages } from './manual-images.ts'
import { isAnchorOfHeading, type ManualPage, manualPages } from './manual-pages.ts'
import './help.css'

/** The scroll position of each history entry, so that Back returns to the link that was clicked. */
const scrollPositions = new WeakMap<object, number>()

/** Shows a page of the manual or the licenses, next to the table of contents. */
export function HelpPage({ address }: { address: HelpAddress }) {
  const page = manualPages.find(({ id }) => id === address.page)
  const article = useRef<HTMLElement>(null)
  useEffect(() => {
    const element = article.current!
    element.focus()
    document.querySelector('.help [aria-current]')?.scrollIntoView({ block: 'nearest' })
    const entry = window.navigation?.currentEntry
    const position = entry && scrollPositions.get(entry)
    if (typeof position === 'number') element.scrollTo({ top: position })
    else scrollToSection(element, address.section)
    const remember = () => entry && scrollPositions.set(entry, element.scrollTop)
    element.addEventListener('scroll', remember)
    return () => element.removeEventListener('scroll', remember)
  }, [address])
  // A link to the current address changes nothing, although the user has scrolled since.
  const repeatLink = ({ target }: MouseEvent) => {
    if ((target as Element).closest('a')?.hash === location.hash)
      scrollToSection(article.current!, address.section)
  }
  const contents: Omit<ManualPage, 'markdown'>[] = [
    ...manualPages,
    { id: licensesPage, title: t('actions.licenses') },
  ]
  return (
    <div className="help" onClickCapture={repeatLink}>
      <nav className="scroll" aria-label={t('help.contents')} data-pane="contents">
        {contents.map(({ id, title, group }, index) => (
          <Fragment key={id}>
            {group && group !== contents[index - 1]?.group && <p lang="en">{group}</p>}
            <a
              href={formatHelpUrlHash({ page: id })}
              aria-current={id === address.page ? 'page' : undefined}
            >
              {title}
            </a>
          </Fragment>
        ))}
      </nav>
      <article
        ref={article}
        className="scroll"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
        tabIndex={0}
        aria-label={t('actions.manual')}
        data-pane="help"
        data-chords="Space Home End"
      >
        <div className="prose">
          {page && <ManualText page={page} />}
          {!page && (address.page === licensesPage ? <Licenses /> : <p>{t('help.notFound')}</p>)}
        </div>
      </article>
    </div>
  )
}

function scrollToSection(article: HTMLElement, section = ''): void {
  const heading = [...article.querySelectorAll('h2, h3')].find(({ textContent }) =>
    isAnchorOfHeading(section, textContent),
  )
  if (heading) heading.scrollIntoView()
  else article.scrollTo({ top: 0 })
}

function ManualText({ page }: { page: ManualPage }) {
  const parts = useMemo(
    () =>
      splitPageAtImages(page).map(({ markdown, image }) => ({
        blocks: parseMarkdownBlocks(markdown),
        image,
      })),
    [page],
  )
  return (
    <div lang="en">
      <h1>{page.title}</h1>
      {parts.map(({ blocks, image }, index) => (
        <Fragment key={index}>
          <MarkdownBlocks blocks={blocks} context={emptyLessonContext} />
          {image?.url && <img src={image.url} alt={image.alt} />}
        </Fragment>
      ))}
    </div>
  )
}
