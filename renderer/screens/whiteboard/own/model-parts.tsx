/** The elements that several sections of the model's panel use. */

import { CodeText } from '../../../base/controls/CodeText.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { showNotice } from '../../../base/store/rpc-client-and-notices.ts'
import { formatHopTitle } from '../model/describe-parts.ts'
import { TextButton } from './blanks.tsx'
import { describeModelProblem } from './describe-model.ts'
import { type ModelView, openOnBoard } from './model-view.ts'

export function SectionHeading(props: {
  title: string
  action: string
  count: number
  limit: number
  onAdd: () => void
}) {
  const { title, action, count, limit, onAdd } = props
  return (
    <header>
      <h3>{title}</h3>
      <TextButton onClick={count < limit ? onAdd : () => showNotice(t('model.full', { limit }))}>
        {action}
      </TextButton>
    </header>
  )
}

/** Shows the first problem of some items, because the others often follow from it. */
export function Problem({ view, items }: { view: ModelView; items: readonly { id: string }[] }) {
  const problem = view.problems.find(({ id }) => items.some((item) => item.id === id))
  return (
    problem && (
      <small className="model-problem" data-problem={problem.id}>
        <CodeText text={describeModelProblem(problem)} />
      </small>
    )
  )
}

/** Leads from a step to each part on its arrow, and to the parts that it can take. */
export function ArrowLinks(props: { view: ModelView; step: string }) {
  const { design, codeNames } = props.view
  const route = codeNames.get(props.step)!
  if (!design?.routes.some(({ id }) => id === route)) return null
  const hops = design.board.routes[route] ?? []
  const add = (index: number) => openOnBoard(design, { type: 'slot', route, index })
  return (
    <>
      {hops.map((hop, index) => (
        <TextButton
          key={index}
          data-part
          onClick={() => openOnBoard(design, { type: 'hop', route, index })}
        >
          {formatHopTitle(hop)}
        </TextButton>
      ))}
      <TextButton onClick={() => add(0)}>
        {t(hops.length > 0 ? 'model.addBefore' : 'model.addPart')}
      </TextButton>
      {hops.length > 0 && (
        <TextButton onClick={() => add(hops.length)}>{t('model.addAfter')}</TextButton>
      )}
    </>
  )
}

export function IndexLink(props: { view: ModelView; table: string; label: string }) {
  const { design, codeNames } = props.view
  const table = codeNames.get(props.table)!
  if (!design?.kit.tables.some(({ name }) => name === table)) return null
  return (
    <TextButton onClick={() => openOnBoard(design, { type: 'table', table })}>
      {props.label}
    </TextButton>
  )
}
