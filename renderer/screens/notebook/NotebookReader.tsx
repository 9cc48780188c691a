import { useEffect, useMemo, useRef, useState } from 'react'
import {
  formatNotebookUrlHash,
  parseNotebookUrlHash,
} from '../../../app/content/notebook/notebook-url.ts'
import {
  createFileFinder,
  findHeading,
  splitLink,
} from '../../../app/content/notebook/resolve-link.ts'
import type { NotebookPage } from '../../../app/contract/notebooks.ts'
import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { describeMarkSource } from '../../panes/marks/mark-ranges.ts'
import { followPassages } from '../../panes/marks/mark-store.ts'
import { useNoteScroll } from '../course/use-note-scroll.ts'
import { Reader } from '../read/Reader.tsx'
import { CopyNotices } from './CopyNotices.tsx'
import { NotebookText } from './NotebookText.tsx'
import { namePage, outlineFiles, outlineHeadings } from './notebook-outline.ts'
import { PairedStage } from './PairedStage.tsx'

/** The function returns undefined for a link that leads nowhere in the notebook. */
function createLinkResolver(
  notebook: string,
  { pages, page, sections }: NotebookPage,
): (href: string) => string | undefined {
  const findFile = createFileFinder(pages)
  return (href) => {
    const { path, anchor } = splitLink(href)
    if (path === '') {
      const section = findHeading(sections, anchor)
      return section && formatNotebookUrlHash(notebook, section.id)
    }
    const target = findFile(pages[page]!.path, path)
    return target && `${formatNotebookUrlHash(notebook, target.section)}&heading=${anchor}`
  }
}

/** One page of the learner's notes, beside the run that is paired with the selected section. */
export function NotebookReader(props: {
  notebook: string
  page: NotebookPage
  onChange: () => Promise<void>
}) {
  const { notebook, page, onChange } = props
  const { sections, pages } = page
  const [selected, setSelected] = useState(
    () => findHeading(sections, location.hash.split('&heading=')[1])?.id ?? page.section,
  )
  const current = Math.max(
    0,
    sections.findIndex(({ id }) => id === selected),
  )
  const section = sections[current]!
  const area = useRef<HTMLElement>(null)
  const holdNote = useNoteScroll(area, current, (index) => setSelected(sections[index]!.id))
  const select = (index: number, scrolls = true): void => {
    if (sections[index] === undefined) return
    holdNote(index, scrolls)
    setSelected(sections[index].id)
  }
  useCommandHandlers({
    'next-step': () => select(current + 1),
    'previous-step': () => select(current - 1),
  })
  const save = (
    change: { kind: 'position' } | { kind: 'pairing'; choice: string | null | undefined },
  ) => {
    const record = { ...change, notebook, section: section.id, at: new Date().toISOString() }
    return getRpcClient().saveNotebookRecord({ record })
  }
  useEffect(() => {
    // Wide blocks have their final height only after they have been measured.
    const frame = requestAnimationFrame(() => holdNote(current, true))
    return () => cancelAnimationFrame(frame)
  }, [])
  useEffect(() => {
    if (parseNotebookUrlHash(location.hash)?.notebook !== notebook) return
    history.replaceState(null, '', formatNotebookUrlHash(notebook, section.id))
    save({ kind: 'position' }).catch(showError)
  }, [section.id])

  const [file, next] = [pages[page.page]!.path, pages[page.page + 1]]
  const context = useMemo(
    () => ({ notebook, file, resolveLink: createLinkResolver(notebook, page) }),
    [page],
  )
  // A save can move a highlighted passage to another section.
  useEffect(followPassages, [page])
  const topLevel = Math.min(...sections.slice(1).map(({ level }) => level))
  const getDepth = (level: number): number => Math.min(3, Math.max(0, level - topLevel))
  const headings = outlineHeadings(page, current, select)
  const items = pages.length > 1 ? outlineFiles(notebook, page, headings) : headings
  const text = (
    <div className="course-notes notebook note" data-pane="note">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <article ref={area} className="scroll lesson" tabIndex={0} aria-label={t('notebook.label')}>
        <div className="prose">
          <h1 className="eyebrow">
            {t('notebook.label')} · {file}
          </h1>
          <CopyNotices {...props} />
          {sections.map(({ id, heading, headingHtml, level, html, lab }, index) => (
            // biome-ignore lint/a11y/useKeyWithClickEvents: the outline and J also select it
            <section
              key={id}
              className={index === current ? 'course-note current' : 'course-note'}
              aria-label={heading}
              tabIndex={-1}
              onClick={({ target }) => (target as Element).closest('a') ?? select(index, false)}
              {...describeMarkSource(
                formatNotebookUrlHash(notebook, id),
                `${page.name}: ${heading}`,
                lab,
              )}
            >
              <h2 data-depth={getDepth(level)}>
                <NotebookText html={headingHtml} context={context} />
              </h2>
              <NotebookText html={html} context={context} />
            </section>
          ))}
          {next && (
            <a className="btn primary" href={formatNotebookUrlHash(notebook, next.section)}>
              <span className="cut">{t('course.next', { title: namePage(next) })}</span>
            </a>
          )}
        </div>
      </article>
    </div>
  )
  return (
    <Reader
      outline={{ title: page.name, items, isTree: true }}
      text={text}
      stage={
        <PairedStage
          section={section}
          onChoose={(choice) => save({ kind: 'pairing', choice }).then(onChange, showError)}
        />
      }
    />
  )
}
