import { setBoardValue } from '../../../../app/design/whiteboard/edit-machines.ts'
import { IconButton } from '../../../base/controls/Button.tsx'
import { SegmentedControl } from '../../../base/controls/SegmentedControl.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { useStore } from '../../../create-store.ts'
import { editBoard } from '../model/board-store.ts'
import type { Design } from '../model/design.ts'
import { formatItemName } from '../model/label-step.ts'
import { viewStore } from '../model/view-store.ts'
import { closePopover, select } from './board-actions.ts'
import { focusTarget } from './board-elements.ts'

/** Selects the kind of drawing, and the operation whose route it shows. */
export function ViewBar(props: { design: Design; operation: string; isEditable: boolean }) {
  const { design, operation, isEditable } = props
  const drawing = useStore(viewStore, (view) => view.drawing)
  const board = design.mode === 'board' ? design : null
  return (
    <div className="board-views">
      <div data-picture="none">
        <SegmentedControl
          label={t('overview.view')}
          value={drawing}
          options={[
            { value: 'overview', label: t('overview.title') },
            { value: 'routes', label: t('overview.routes') },
          ]}
          onChange={(value) => {
            closePopover()
            viewStore.set({ drawing: value })
          }}
        />
      </div>
      {board && (
        <SegmentedControl
          label={t('overview.operation')}
          value={operation}
          options={board.operations.map((item) => ({
            value: item.name,
            label: formatItemName(item),
            tooltip: item.summary,
          }))}
          onChange={(name) => select(design, { type: 'operation', operation: name }, false)}
        />
      )}
      <div data-picture="none">
        {isEditable && drawing === 'overview' && board?.board.drawing?.positions && (
          <IconButton
            icon="reset"
            label={t('overview.arrange')}
            onClick={() => {
              editBoard(setBoardValue(board.board, ['drawing', 'positions'], undefined))
              focusTarget({ type: 'board' })
            }}
          />
        )}
      </div>
    </div>
  )
}
