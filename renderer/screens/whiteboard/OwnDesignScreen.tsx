import { useEffect, useMemo } from 'react'
import { checkModel } from '../../../app/design/model/check-model.ts'
import type { SystemModel } from '../../../app/design/vocabulary/model-types.ts'
import { deriveProgressVerdict, type Verdict } from '../../../app/judge/verdict.ts'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import { describeProgress, VerdictProgress } from '../../panes/verdict/VerdictView.tsx'
import { BoardSection } from './BoardSection.tsx'
import { DesignMenu } from './DesignMenu.tsx'
import type { HeadingProps } from './drawing/Heading.tsx'
import { LiveBoard } from './LiveBoard.tsx'
import { challengeStore } from './model/challenge-store.ts'
import { toPreviewRequest, usePreview } from './model/use-preview.ts'
import type { StageState } from './model/use-stage-state.ts'
import { viewStore } from './model/view-store.ts'
import { describeModelProblem, describeTestResult } from './own/describe-model.ts'
import { ModelPanel } from './own/ModelPanel.tsx'
import {
  findPromisedRoute,
  testDesign,
  toBreachVerdict,
  useDesignTest,
  useStoredTest,
} from './own/test-store.ts'
import { OpenLine } from './panel/Result.tsx'
import { SidePanel } from './panel/SidePanel.tsx'
import { Failure } from './result/Failure.tsx'

/** The instruments read the specification of the open lab, and the top bar reads the catalog. */
function usePublishedModel(
  { contents, challenge: { id }, design: { spec } }: StageState,
  title: string,
): void {
  const lab = contents.summary.id
  useEffect(() => {
    const open = labStore.get().contents
    if (open?.challenge?.id === id)
      labStore.set({ contents: { ...open, challenge: { ...open.challenge, spec } } })
  }, [id, spec])
  useEffect(() => {
    const { catalogue } = catalogueStore.get()
    const ownDesigns = catalogue?.ownDesigns?.map((item) =>
      item.lab === lab ? { ...item, title } : item,
    )
    if (catalogue) catalogueStore.set({ catalogue: { ...catalogue, ownDesigns } })
  }, [lab, title])
}

function describeChecking(verdict: Verdict): HeadingProps {
  return {
    kind: t('model.test'),
    context: describeProgress(verdict) || t('model.testScope'),
    caption: verdict.currentRun ?? t('model.testing'),
    isBusy: true,
    action: <VerdictProgress verdict={verdict} />,
  }
}

/** The screen of a design whose tables, operations, and promises the user declares. */
export function OwnDesignScreen({ state, model }: { state: StageState; model: SystemModel }) {
  const { design, isJudging } = state
  const { tab, crash, load } = useStore(viewStore, (view) => view)
  const progress = useStore(challengeStore, ({ submission }) => submission?.progress)
  const latest = useDesignTest(state)
  const test = tab === 'result' ? latest : null
  const verdict = test && toBreachVerdict(test)
  const [problem] = useMemo(() => checkModel(model), [model])
  const preview = usePreview(verdict || problem ? null : toPreviewRequest(state))
  usePublishedModel(state, model.name)
  useStoredTest(state)
  const describeState = (): HeadingProps | undefined => {
    if (isJudging) return describeChecking(deriveProgressVerdict(progress))
    if (problem) {
      const caption =
        model.operations.length > 0
          ? describeModelProblem(problem)
          : t(model.tables.length === 0 ? 'model.firstTable' : 'model.firstOperation')
      return { kind: t('model.yourDesign'), context: t('model.unfinished'), caption }
    }
    if (!test?.isCurrent || crash !== null || load !== 1) return undefined
    const { error, runs, promises } = test.result
    // A fully busy machine leaves the peak untested, and the preview says what keeps it busy.
    if (
      !error &&
      promises.some(
        ({ id, status, probes }) => id === 'peak' && status === 'untested' && probes > 0,
      )
    )
      return undefined
    return {
      kind: t('model.test'),
      context: error ? t('challenge.couldNotRun') : t('model.testedIn', { runs }),
      caption: describeTestResult(test.result),
      action: error && <OpenLine design={design} location={error} />,
    }
  }
  return (
    <div className="design-screen" data-own>
      <SidePanel
        state={state}
        preview={null}
        tools={<DesignMenu state={state} />}
        tabs={[
          {
            id: 'brief',
            label: t('model.tab'),
            content: <ModelPanel state={state} model={model} />,
          },
          { id: 'result', label: '', content: null },
        ]}
      />
      <BoardSection state={state} onSubmit={() => void testDesign(state, model)}>
        {verdict ? (
          <Failure
            key={test.selected?.id}
            state={state}
            verdict={verdict}
            step={findPromisedRoute(test.model, test.selected!)}
          />
        ) : (
          <LiveBoard state={state} preview={preview} heading={describeState()} />
        )}
      </BoardSection>
    </div>
  )
}
