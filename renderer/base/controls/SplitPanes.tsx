import { Fragment, type ReactNode, useEffect, useRef } from 'react'
import {
  Group,
  type Layout,
  Panel,
  type PanelImperativeHandle,
  Separator,
} from 'react-resizable-panels'
import { preferencesStore, updatePreferences } from '../store/preferences.ts'

/** A pane in a split layout. Sizes are in pixels along the split axis. */
export interface SplitPaneConfig {
  id: string
  /** The accessible name of the pane's divider, such as `Note width`. */
  label: string
  /** The default size. One pane must omit it, and that pane fills the remaining space. */
  size?: number
  min: number
  content: ReactNode
}

/**
 * Lays out panes with dividers that can be dragged or moved with the arrow keys. Sizes are saved
 * under `id` in pixels, so a side pane keeps its width when the window grows. Clearing the saved
 * sizes restores the defaults.
 */
export function SplitPanes(props: {
  id: string
  orientation: 'horizontal' | 'vertical'
  panes: readonly SplitPaneConfig[]
}) {
  const { id, panes } = props
  const handles = useRef(new Map<string, PanelImperativeHandle>())
  const group = useRef<HTMLDivElement>(null)
  useSavedSizes(id, panes, handles.current)
  useDefaultSizes(id, panes, handles.current)
  const saveSizes = (layout: Layout) => {
    const box = group.current?.getBoundingClientRect()
    if (!box) return
    const totalPx = props.orientation === 'horizontal' ? box.width : box.height
    const sizes: Record<string, number> = { ...preferencesStore.get().sizes }
    for (const pane of panes) {
      const share = layout[`${id}-${pane.id}`]
      if (pane.size && share !== undefined) {
        sizes[`${id}.${pane.id}`] = Math.round((share * totalPx) / 100)
      }
    }
    updatePreferences({ sizes })
  }
  return (
    <Group
      orientation={props.orientation}
      elementRef={group}
      onLayoutChanged={(layout, meta) => meta.isUserInteraction && saveSizes(layout)}
    >
      {panes.map((pane, index) => (
        <Fragment key={pane.id}>
          {index > 0 && (
            <Separator
              className={props.orientation === 'horizontal' ? 'split-h' : 'split-v'}
              aria-label={(panes[index - 1]!.size ? panes[index - 1]! : pane).label}
            />
          )}
          <Panel
            id={`${id}-${pane.id}`}
            minSize={`${pane.min}px`}
            {...(pane.size
              ? {
                  defaultSize: `${preferencesStore.get().sizes[`${id}.${pane.id}`] ?? pane.size}px`,
                  groupResizeBehavior: 'preserve-pixel-size' as const,
                }
              : {})}
            panelRef={(handle) => {
              if (handle) handles.current.set(pane.id, handle)
              else handles.current.delete(pane.id)
            }}
          >
            {pane.content}
          </Panel>
        </Fragment>
      ))}
    </Group>
  )
}

/**
 * Applies saved sizes that change elsewhere, such as when the layout is reset or the reset is
 * undone.
 */
function useSavedSizes(
  id: string,
  panes: readonly SplitPaneConfig[],
  handles: ReadonlyMap<string, PanelImperativeHandle>,
): void {
  const latest = useRef(panes)
  latest.current = panes
  useEffect(() => {
    let previous = preferencesStore.get().sizes
    return preferencesStore.subscribe(() => {
      const { sizes } = preferencesStore.get()
      for (const pane of latest.current) {
        const key = `${id}.${pane.id}`
        const handle = handles.get(pane.id)
        if (!pane.size || !handle || sizes[key] === previous[key]) continue
        const targetPx = sizes[key] ?? pane.size
        // A pane that the user just dragged already has this size.
        if (Math.abs(handle.getSize().inPixels - targetPx) > 1) handle.resize(`${targetPx}px`)
      }
      previous = sizes
    })
  }, [id, handles])
}

/**
 * Applies changes in the default size, which depends on the window, to panes that the user has not
 * resized.
 */
function useDefaultSizes(
  id: string,
  panes: readonly SplitPaneConfig[],
  handles: ReadonlyMap<string, PanelImperativeHandle>,
): void {
  const latest = useRef(panes)
  latest.current = panes
  const defaultSizesKey = panes.map(({ size }) => size).join(' ')
  const previous = useRef(panes)
  useEffect(() => {
    const { sizes } = preferencesStore.get()
    for (const pane of latest.current) {
      // A newly added pane already has its default size.
      const previousPane = previous.current.find((candidate) => candidate.id === pane.id)
      const isChanged = previousPane !== undefined && previousPane.size !== pane.size
      const hasSavedSize = sizes[`${id}.${pane.id}`] !== undefined
      if (pane.size && isChanged && !hasSavedSize) handles.get(pane.id)?.resize(`${pane.size}px`)
    }
    previous.current = latest.current
  }, [id, handles, defaultSizesKey])
}
