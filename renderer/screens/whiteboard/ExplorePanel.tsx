import type { LabContents } from '../../../app/contract/api.ts'
import { runCommandAfter, useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showLabLayout } from '../../base/store/lab-layout.ts'
import { SidePanel } from './panel/SidePanel.tsx'
import { StageLoader } from './StageLoader.tsx'

const ModelPanel = createLazyComponent(
  async () => (await import('./own/ModelPanel.tsx')).ModelPanel,
)

/** Takes the place of the lesson beside the instruments, which have their own editor. */
export function ExplorePanel({ contents }: { contents: LabContents }) {
  useCommandHandlers({
    'submit-design': () => runCommandAfter('submit-design', () => showLabLayout('solve')),
  })
  const back = (
    <Button icon="left" onClick={() => showLabLayout('solve')}>
      {t('board.backToDesign')}
    </Button>
  )
  return (
    <StageLoader key={contents.summary.id} contents={contents}>
      {(state) => (
        <SidePanel
          state={state}
          preview={null}
          tabs={[
            { id: 'code', label: '', content: null },
            ...(state.model
              ? [
                  { id: 'result', label: '', content: null },
                  {
                    id: 'brief',
                    label: t('model.tab'),
                    content: <ModelPanel state={state} model={state.model} isBesideRun />,
                  },
                ]
              : []),
          ]}
          tools={back}
        />
      )}
    </StageLoader>
  )
}
