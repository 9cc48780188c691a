import { type KeyboardEvent, type MouseEvent, memo, type ReactNode, useState } from 'react'
import { formatShortcut } from '../../base/commands/command-registry.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { givePictureSpace } from '../../base/store/visible-panes.ts'
import type { LanesByMapNode } from '../../panes/instruments/map/build-topology.ts'
import { LoadScaleNote } from '../../panes/instruments/map/LoadGeneratorCard.tsx'
import type { MapLayout } from '../../panes/instruments/map/layout/layout-types.ts'
import { SystemMap } from '../../panes/instruments/map/SystemMap.tsx'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { openFaultTargetMenu, openMapFaultMenu } from './MapFaultMenu.tsx'
import { formatMapFaultTarget, type MapFaultTarget } from './map-fault-options.ts'
import { findCardTarget, getLineTarget } from './map-fault-targets.ts'

const isMenuKey = ({ key, shiftKey }: KeyboardEvent): boolean =>
  key === 'ContextMenu' || (key === 'F10' && shiftKey)

/** Opens the menu at the pointer or, for a key press, at the center of the focused element. */
function openMenu(event: MouseEvent | KeyboardEvent, target: MapFaultTarget | null): void {
  if (target === null) return
  event.preventDefault()
  const { x, y, width, height } = (event.target as Element).getBoundingClientRect()
  const at =
    'clientX' in event
      ? { x: event.clientX, y: event.clientY }
      : { x: x + width / 2, y: y + height / 2 }
  openMapFaultMenu({ at, target })
}

/** The system map, with a fault menu on every node and link. `tools` appear in its corner. */
export function InteractiveMap({ tools }: { tools?: ReactNode }) {
  const acceptsFaults = useRun(({ rows, recording }) => rows > 0 && !recording)
  const openCardMenu = (event: MouseEvent | KeyboardEvent) =>
    openMenu(event, findCardTarget(runStore.state.indexes, event.target as Element))
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it handles the events of the cards
    <div
      className="map-place"
      data-pictured={tools ? 'map' : undefined}
      onClick={({ target }) => (target as Element).closest('.map-card, path') || givePictureSpace()}
      onContextMenu={openCardMenu}
      onKeyDown={(event) => isMenuKey(event) && openCardMenu(event)}
    >
      <SystemMap Overlay={LinkHandles} />
      <div className="map-footer">
        {acceptsFaults && (
          <span className="map-inject" data-picture="none">
            {/* A map with tools is in Explore, whose toolbar has this command. */}
            {!tools && (
              <IconButton
                icon="bolt"
                label={t('mapFaults.title')}
                keys={formatShortcut('inject-fault')}
                aria-haspopup="menu"
                onClick={({ currentTarget }) => openFaultTargetMenu(currentTarget)}
              />
            )}
            <span className="cut">
              {t('mapFaults.hint', { keys: formatShortcut('map-menu') ?? '' })}
            </span>
          </span>
        )}
        <LoadScaleNote />
      </div>
      {tools}
    </div>
  )
}

const arrowKeySteps: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
}

/** Covers each line with a wider, focusable one. The group is a single tab stop. */
const LinkHandles = memo(({ map, lanes }: { map: MapLayout; lanes: LanesByMapNode }) => {
  const trace = useRun(({ reader }) => reader)
  const [focused, setFocused] = useState(0)
  // The layout of the previous run can still be displayed while the new one is computed.
  const lines = map.lines.filter(({ from, to }) =>
    [from, to].every((id) => lanes.has(id) || !/^(service|load):/.test(id)),
  )
  const links = lines.filter(({ kind }) => kind === 'line')
  const handleKeyDown = (event: KeyboardEvent<SVGElement>, index: number) => {
    const step = arrowKeySteps[event.key]
    if (step !== undefined) {
      event.preventDefault()
      event.currentTarget.parentElement?.querySelectorAll('path')[index + step]?.focus()
    } else if (isMenuKey(event) || event.key === 'Enter' || event.key === ' ')
      openMenu(event, getLineTarget(lanes, links[index]!))
  }
  return (
    // biome-ignore lint/a11y/noSvgWithoutTitle: the group inside has the accessible name
    <svg className="map-handles" width={map.width} height={map.height} data-picture="none">
      {lines
        .filter(({ kind }) => kind === 'rail')
        .map((line, index) => (
          // biome-ignore lint/a11y/noStaticElementInteractions: the cards open the same menu
          <path
            key={index}
            d={line.path}
            onContextMenu={(event) => openMenu(event, getLineTarget(lanes, line))}
          />
        ))}
      <g role="toolbar" aria-label={t('mapFaults.links')}>
        {links.map((line, index) => {
          const target = getLineTarget(lanes, line)
          return (
            // biome-ignore lint/a11y/useSemanticElements: SVG has no button element
            <path
              key={index}
              d={line.path}
              role="button"
              aria-haspopup="menu"
              aria-label={t('mapFaults.link', { name: formatMapFaultTarget(trace, target) })}
              tabIndex={index === Math.min(focused, links.length - 1) ? 0 : -1}
              onFocus={() => setFocused(index)}
              onKeyDown={(event) => handleKeyDown(event, index)}
              onClick={(event) => openMenu(event, target)}
              onContextMenu={(event) => openMenu(event, target)}
            />
          )
        })}
      </g>
    </svg>
  )
})
