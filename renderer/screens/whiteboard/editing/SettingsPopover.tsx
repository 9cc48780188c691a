import { Popover } from '@base-ui/react/popover'
import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react'
import { hasPart } from '../../../../app/design/challenge/edit-system.ts'
import { drawingLimits } from '../../../../app/design/whiteboard/board-drawing.ts'
import {
  findAssignedService,
  findStep,
  ownsTables,
} from '../../../../app/design/whiteboard/board-lookup.ts'
import { setBoardValue } from '../../../../app/design/whiteboard/edit-machines.ts'
import type { Slot } from '../../../../app/design/whiteboard/edit-routes.ts'
import { partKinds } from '../../../../app/design/whiteboard/part-catalog.ts'
import type { RouteStop } from '../../../../app/design/whiteboard/route-types.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { Icon } from '../../../base/controls/Icon.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { useStore } from '../../../create-store.ts'
import { PartIcon } from '../drawing/PartIcon.tsx'
import { editBoard, stepBoard } from '../model/board-store.ts'
import { describeProblem, formatHopTitle } from '../model/describe-parts.ts'
import type { BoardDesign, Design } from '../model/design.ts'
import { formatBoxName, labelService } from '../model/label-machine.ts'
import { quoteStep } from '../model/label-step.ts'
import { type Held, planDrop } from '../model/plan-drop.ts'
import { findRouteId, getTargetKey, type Target } from '../model/targets.ts'
import { viewStore } from '../model/view-store.ts'
import { canRemove, closePopover, drop, remove } from './board-actions.ts'
import { findHandle, focusTarget, readTarget } from './board-elements.ts'
import { ArrowSettings, HopNames } from './DrawingSettings.tsx'
import { MachineSettings } from './MachineSettings.tsx'
import { PartOffer } from './PartOffer.tsx'
import { PartSettings } from './PartSettings.tsx'
import { BalancerSettings, OperationSettings } from './PlacementSettings.tsx'
import { StepOffer, StepServiceField } from './StepSettings.tsx'
import { ShardSettings, TableSettings } from './TableSettings.tsx'

/** Returns the title and the form of a target, or null if the target no longer exists. */
function createForm(design: Design, target: Target) {
  if (target.type === 'machine') {
    const { machine } = target
    if (!hasPart(design.system, machine)) return null
    return {
      title: t('challenge.settingsOf', { name: formatBoxName(design, machine) }),
      form: <MachineSettings design={design} machine={machine} />,
    }
  }
  if (target.type === 'shape')
    return { title: t('overview.balancer'), form: <BalancerSettings design={design} /> }
  if (design.mode === 'code') return null
  switch (target.type) {
    case 'operation':
      return {
        title: `${t('overview.operation')} ${target.operation}`,
        form: <OperationSettings design={design} name={target.operation} />,
      }
    case 'offer':
      return {
        title: t(`boardPart.${target.part}`),
        form: <PartOffer design={design} part={target.part} machine={target.machine} />,
      }
    case 'connector':
      return null
    case 'connection':
      return {
        title: t('boardStep.whichStep', { name: labelService(design, target.service) }),
        form: <StepOffer design={design} service={target.service} end={target.end} />,
      }
    case 'hop': {
      const hop = design.board.routes[target.route]?.[target.index]
      if (hop === undefined) return null
      return {
        title: t('board.partOn', {
          part: formatHopTitle(hop),
          step: quoteStep(design, target.route),
        }),
        form: <PartSettings design={design} slot={target} hop={hop} />,
      }
    }
    case 'note': {
      const notes = design.board.drawing?.notes ?? []
      const note = notes[target.index]
      if (note === undefined) return null
      const write = (text: string) => {
        const changed = notes.with(target.index, { ...note, text })
        editBoard(setBoardValue(design.board, ['drawing', 'notes'], changed), 'note')
      }
      return {
        title: t(note.box === undefined ? 'boardPart.note' : 'boardPart.box'),
        form: (
          <>
            <textarea
              className="field"
              aria-label={t(note.box === undefined ? 'overview.noteText' : 'challenge.name')}
              maxLength={drawingLimits.noteLength}
              value={note.text}
              onChange={(event) => write(event.target.value)}
            />
            {note.box !== undefined && (
              <Button
                weight="quiet"
                icon="plus"
                onClick={() => drop(design, { type: 'note', kind: 'arrow' }, target)}
              >
                {t('overview.addArrow')}
              </Button>
            )}
          </>
        ),
      }
    }
    case 'arrow':
      if (!design.board.drawing?.arrows?.[target.index]) return null
      return {
        title: t('boardPart.arrow'),
        form: <ArrowSettings design={design} index={target.index} />,
      }
    case 'table':
      return {
        title: `${t('boardPart.table')} ${target.table}`,
        form: <TableSettings design={design} name={target.table} />,
      }
    case 'shardKey':
      if (!hasPart(design.system, { kind: 'service', name: target.service })) return null
      return {
        title: t('challenge.shards'),
        form: <ShardSettings design={design} service={target.service} />,
      }
    case 'choice':
      return {
        title: design.kit.choices.find(({ name }) => name === target.choice)!.summary,
        form: <Options design={design} choice={target.choice} />,
      }
    default: {
      const slot = { route: findRouteId(target)!, index: target.type === 'slot' ? target.index : 0 }
      return {
        title: t('board.addTo', { step: quoteStep(design, slot.route) }),
        form: <PossibleParts design={design} slot={slot} />,
      }
    }
  }
}

/** A preview shifts the parts by less than this, which must not move a slider that is in use. */
const tolerancePx = 90

/** Returns the position of a target. A machine without an element keeps the previous position. */
function useAnchor(target: Target) {
  const [anchor, setAnchor] = useState<{
    key: string
    isOnArrow: boolean
    getBoundingClientRect: () => DOMRect
  } | null>(null)
  const update = () => {
    const key = getTargetKey(target)
    const handle =
      findHandle(target) ??
      document.querySelector(`.board-missing [data-item-key="${CSS.escape(key)}"]`) ??
      (anchor
        ? null
        : document.querySelector(target.type === 'offer' ? '.board-tray' : '.board-caption'))
    const element = handle?.closest('.board-part') ?? handle?.querySelector('.board-slot') ?? handle
    if (!element) return
    if (key !== anchor?.key) element.scrollIntoView({ block: 'nearest', inline: 'nearest' })
    const rect = element.getBoundingClientRect()
    const last = anchor?.key === key && anchor.getBoundingClientRect()
    if (last && Math.hypot(rect.x - last.x, rect.y - last.y) < tolerancePx) return
    setAnchor({
      key,
      isOnArrow:
        element.closest(
          '.board-lane, .overview-label, .overview-note, .board-missing, .board-caption, .board-tray',
        ) !== null,
      getBoundingClientRect: () => rect,
    })
  }
  // The overview positions a new element in a second render, which ends before the microtask.
  useLayoutEffect(() => queueMicrotask(update))
  return anchor
}

const findFirstFocus = (pane: HTMLElement | null) => pane?.querySelector('textarea') ?? pane

/** Edits the selected target, beside its element. */
export function SettingsPopover({ design, target }: { design: Design; target: Target }) {
  const pane = useRef<HTMLDivElement>(null)
  const anchor = useAnchor(target)
  const key = getTargetKey(target)
  // The form of a machine must survive a change of its name, so the key cannot identify it.
  const selectionCount = useStore(viewStore, (view) => view.selectionCount)
  useLayoutEffect(() => {
    if (selectionCount > 0) findFirstFocus(pane.current)?.focus()
  }, [selectionCount])
  const content = createForm(design, target)
  if (content === null || anchor === null) return null
  const problems = design.mode === 'board' ? design.problems : []
  const problem = problems.find(({ place, isBlank }) => !isBlank && getTargetKey(place) === key)
  const close = (_: boolean, { reason, event }: Popover.Root.ChangeEventDetails) => {
    // The editor handles a click on the board, which can select something else.
    if (reason === 'focus-out' || (reason === 'outside-press' && readTarget(event.target))) return
    closePopover()
    if (reason !== 'outside-press') focusTarget(target)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    // The window's shortcuts do not apply in a dialog.
    const isUndo = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'z'
    if (isUndo && design.mode === 'board') {
      event.preventDefault()
      stepBoard(event.shiftKey ? 'redo' : 'undo')
      focusTarget(target)
    }
    const isDelete = event.key === 'Delete' || event.key === 'Backspace'
    if (isDelete && event.target === pane.current) remove(design, target)
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    const items = [...event.currentTarget.querySelectorAll<HTMLElement>('button.board-option')]
    if (step) items.at((items.indexOf(event.target as HTMLElement) + step) % items.length)?.focus()
  }
  const { isOnArrow } = anchor
  // The heading shows the effect of each change, so it must stay visible.
  const top = document.querySelector('.board-heading')?.getBoundingClientRect().bottom ?? 0
  return (
    <Popover.Root open onOpenChange={close}>
      <Popover.Portal>
        <Popover.Positioner
          anchor={anchor}
          side={isOnArrow ? 'bottom' : 'right'}
          sideOffset={isOnArrow ? 14 : 24}
          collisionPadding={{ top: Math.max(top, 8), right: 8, bottom: 8, left: 8 }}
          className="above"
        >
          <Popover.Popup
            ref={pane}
            className="board-popover"
            initialFocus={() => findFirstFocus(pane.current)}
            finalFocus={false}
            onKeyDown={onKeyDown}
          >
            <Popover.Arrow className="board-popover-arrow" />
            <Popover.Title>{content.title}</Popover.Title>
            <div key={selectionCount} className="board-form">
              {problem && <p role="alert">{describeProblem(problem, design)}</p>}
              {content.form}
            </div>
            <div className="board-popover-tools">
              {canRemove(design, target) && (
                <button
                  type="button"
                  className="icon-btn"
                  title={t('board.remove')}
                  onClick={() => remove(design, target)}
                >
                  <Icon name="trash" />
                </button>
              )}
              <Popover.Close className="icon-btn" aria-label={t('controls.close')}>
                <Icon name="cross" size={14} />
              </Popover.Close>
            </div>
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}

function Options({ design: { kit, board }, choice }: { design: BoardDesign; choice: string }) {
  return kit.choices
    .find(({ name }) => name === choice)!
    .options.map(({ name, label, summary }) => (
      <label key={name} className="board-option" lang="en">
        <input
          type="radio"
          name={choice}
          checked={board.choices[choice] === name}
          onChange={() => editBoard(setBoardValue(board, ['choices', choice], name))}
        />
        <span>
          <b>{label}</b> <small>{summary}</small>
        </span>
      </label>
    ))
}

const canShare = ({ board, system }: BoardDesign, { service, to }: RouteStop): boolean =>
  !ownsTables(board, service) && [service, to].every((name) => !system.services[name]!.shards)

function PossibleParts({ design, slot }: { design: BoardDesign; slot: Slot }) {
  const target = { type: 'slot', ...slot } as const
  const caller = design.routes.find(({ calls }) => calls.some(({ id }) => id === slot.route))
  const call = design.routes
    .find(({ id, step }) => id === slot.route && !findAssignedService(design.board, step))
    ?.stops.find((stop) => stop.type === 'call' && stop.to !== stop.service)
  const names = call && {
    caller: labelService(design, call.service),
    owner: labelService(design, call.to),
  }
  const parts: (Held & { type: 'part' })[] = []
  const refused = new Map<string, string[]>()
  for (const kind of partKinds) {
    const plan = planDrop(design, { type: 'part', kind }, target)
    if ('board' in plan) parts.push({ type: 'part', kind })
    else refused.set(plan.refusal, [...(refused.get(plan.refusal) ?? []), t(`boardPart.${kind}`)])
  }
  return (
    <>
      <p lang="en">{findStep(design.kit, slot.route)?.summary}</p>
      {caller && <p>{t('board.calledBy', { caller: quoteStep(design, caller.id) })}</p>}
      {call && <p>{t('board.callsOwner', names)}</p>}
      {call && canShare(design, call) && <p>{t('board.couldShare', names)}</p>}
      <StepServiceField design={design} route={slot.route} />
      <HopNames design={design} route={slot.route} />
      {parts.length === 0 && <p>{t('board.noPossibleParts')}</p>}
      {parts.map((held) => (
        <button
          key={held.kind}
          type="button"
          className="board-option"
          onClick={() => drop(design, held, target)}
        >
          <PartIcon name={held.kind} size={20} />
          <span>
            <b>{t(`boardPart.${held.kind}`)}</b> <small>{t(`boardHelp.${held.kind}`)}</small>
          </span>
        </button>
      ))}
      <details>
        <summary>{t('board.otherParts')}</summary>
        {[...refused].map(([reason, names]) => (
          <p key={reason}>
            <b>{names.join(', ')}:</b> {reason}
          </p>
        ))}
      </details>
    </>
  )
}
