import type { HTMLAttributes } from 'react'
import { describeProblem } from '../model/describe-parts.ts'
import { getTargetKey, type Target } from '../model/targets.ts'
import { type Scene, useScene } from './scene.ts'

function findProblem({ design }: Scene, key: string) {
  return design.mode === 'board'
    ? design.problems.find(({ place }) => getTargetKey(place) === key)
    : undefined
}

/** Returns the attributes by which the editor finds a target and the style sheet marks it. */
export function getTargetAttributes(scene: Scene, target: Target) {
  const key = getTargetKey(target)
  const problem = findProblem(scene, key)
  return {
    'data-target': JSON.stringify(target),
    'data-key': key,
    'data-selected': key === scene.selectedKey,
    'data-accepts': scene.accepts?.(target),
    'data-faulty': scene.faulty?.includes(key),
    'data-problem': problem && (problem.isBlank ? 'blank' : 'invalid'),
  }
}

/** The element of a target that takes the focus. The editor handles the events of all handles. */
export function Handle(props: HTMLAttributes<HTMLElement> & { target: Target; isLit?: boolean }) {
  const { target, isLit, children, ...rest } = props
  const scene = useScene()
  const key = getTargetKey(target)
  const problem = findProblem(scene, key)
  const number = (scene.numbered?.indexOf(key) ?? -1) + 1
  const attributes = { ...rest, ...getTargetAttributes(scene, target), 'data-lit': isLit }
  if (!scene.isEditable) {
    return (
      <span {...attributes}>
        {children}
        {number > 0 && !(target.type === 'slot' && target.side === 'owner') && (
          <i className="board-number">{number}</i>
        )}
      </span>
    )
  }
  return (
    <button
      type="button"
      tabIndex={-1}
      {...attributes}
      {...(problem && { title: describeProblem(problem, scene.design) })}
    >
      {children}
    </button>
  )
}
