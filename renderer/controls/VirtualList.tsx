import { type KeyboardEvent, type MouseEvent, type ReactNode, useId } from 'react'
import { useWindow } from './use-virtual-list.ts'

const rowPx = 20

interface LongListProps {
  readonly label: string
  readonly count: number
  /** The present line, or the last one before the present; −1 for none. */
  readonly cursor: number
  /** The present itself lies on that line. */
  readonly isAt: boolean
  readonly onGo: (index: number) => void
  readonly onContextMenu?: (event: MouseEvent<HTMLElement>) => void
  readonly classOf: (index: number) => string
  readonly children: (index: number) => ReactNode
}

/** Lines of any number, gone through by keys and the mouse; only those in sight are drawn. */
export function LongList(props: LongListProps) {
  const { count, cursor, isAt, onGo, onContextMenu } = props
  const id = useId()
  const list = useWindow(count, rowPx, cursor)
  const onKeyDown = (event: KeyboardEvent) => {
    const page = Math.max(1, list.shown - 2)
    const moves: Record<string, number> = {
      ArrowDown: 1,
      ArrowUp: -1,
      PageDown: page,
      PageUp: -page,
      Home: Number.NEGATIVE_INFINITY,
      End: Number.POSITIVE_INFINITY,
    }
    const by = moves[event.key]
    if (by === undefined || count === 0) return
    event.preventDefault()
    onGo(Math.max(0, Math.min(count - 1, cursor + by)))
  }
  const press = (event: MouseEvent, index: number) => {
    // The list keeps the focus, for its keys.
    event.preventDefault()
    if (event.button !== 0 && !(event.button === 2 && onContextMenu)) return
    list.hold()
    onGo(index)
  }
  return (
    <div
      ref={list.ref}
      onScroll={list.onScroll}
      className="rest scroll log-lines"
      tabIndex={0}
      role="listbox"
      aria-label={props.label}
      aria-activedescendant={isAt ? `${id}${cursor}` : undefined}
      onKeyDown={onKeyDown}
      onContextMenu={onContextMenu}
    >
      <div role="presentation" style={{ height: list.spacerPx }}>
        <div className="seq-view" role="presentation" style={{ height: list.heightPx }}>
          {Array.from({ length: list.shown }, (_, i) => list.top + i).map((index) => (
            <div
              key={index % list.slots}
              id={`${id}${index}`}
              role="option"
              tabIndex={-1}
              aria-selected={isAt && index === cursor}
              aria-setsize={count}
              aria-posinset={index + 1}
              className={`step ${props.classOf(index)}`}
              style={{
                transform: `translateY(${(index - list.top) * rowPx - list.offsetPx}px)`,
                height: rowPx,
              }}
              onMouseDown={(event) => press(event, index)}
            >
              {props.children(index)}
            </div>
          ))}
        </div>
      </div>
    </div>
  )
}
