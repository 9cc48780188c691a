import type { ReactNode } from 'react'
import type { LabContents } from '../../app/contract/api.ts'
import type { Instant } from '../../app/note/resolve-instant.ts'
import { Tip } from '../controls/Tooltip.tsx'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { printAddress } from '../store/url-state.ts'
import { differenceOf, placeIn, useMeantRun, useStageRun } from './current-run.ts'
import { leadTo } from './reading-position.ts'

/** `[killed](@crash:order)`: leads to that instant of the run on the stage, or makes its run. */
export function InstantLink(props: { at: Instant; contents: LabContents; children: ReactNode }) {
  const { at, contents, children } = props
  const { description, id } = contents.summary
  const meant = useMeantRun(at.run, description)
  const run = useStageRun(meant, id)
  const place = run && description && placeIn(run, at, description)
  const isHere = useRun(({ cursorRow }) => place !== null && cursorRow === place)
  if (meant === null || description === null) return children
  if (typeof place === 'string') {
    const label = t('note.notInThisRun', {
      whose: run ? differenceOf(run, meant) : t('note.otherCode'),
    })
    return (
      <Tip label={label}>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: why it leads nowhere opens on focus */}
        <span className="instant missing" tabIndex={0}>
          {children}
          <span className="hidden-text"> ({label})</span>
        </span>
      </Tip>
    )
  }
  const { scenario, variant, seed } = meant
  const event = typeof place === 'number' ? { event: place } : {}
  return (
    <a
      className="instant"
      // Text that goes over lines, and that can be opened beside: a link, not a button.
      href={printAddress({ lab: id, scenario, variant, seed, ...event })}
      aria-current={isHere ? 'location' : undefined}
      onClick={(press) => {
        if (press.ctrlKey || press.metaKey || press.shiftKey) return
        press.preventDefault()
        leadTo(at)
      }}
    >
      {children}
    </a>
  )
}
