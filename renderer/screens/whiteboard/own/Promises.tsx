import { useEffect, useMemo, useRef, useState } from 'react'
import { hasCurrentRules } from '../../../../app/design/challenge/challenge-revision.ts'
import { usersService } from '../../../../app/design/challenge/count-calls.ts'
import {
  listModelPromises,
  type ModelPromise,
} from '../../../../app/design/model/model-promises.ts'
import { chooseHint } from '../../../../app/design/model/promise-texts.ts'
import type { Breach } from '../../../../app/design/model/test-types.ts'
import { modelLimits } from '../../../../app/design/vocabulary/model-types.ts'
import {
  countRequirements,
  deriveOwnDesignVerdict,
  deriveProgressVerdict,
  type VerdictRequirement,
} from '../../../../app/judge/verdict.ts'
import { CodeText } from '../../../base/controls/CodeText.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { catalogueStore } from '../../../base/store/catalog.ts'
import { getLabTitle } from '../../../base/store/chapters.ts'
import { labStore } from '../../../base/store/lab.ts'
import { useStore } from '../../../create-store.ts'
import { RequirementList } from '../../../panes/verdict/VerdictView.tsx'
import { openInTrace } from '../../../workspace/stepping/stepping-store.ts'
import { challengeStore, showFailingMoment } from '../model/challenge-store.ts'
import { applyBoardNames } from '../model/label-machine.ts'
import { viewStore } from '../model/view-store.ts'
import { NumberBlank, TextButton } from './blanks.tsx'
import { describePromise, describeTestResult } from './describe-model.ts'
import { editPromise } from './model-edits.ts'
import { type ModelView, openOperationStore } from './model-view.ts'
import { PlaceLinks } from './PlaceLinks.tsx'
import { type DesignTest, showBreach } from './test-store.ts'

interface PromisesProps {
  readonly view: ModelView
  readonly test: DesignTest | null
}

const rulesGroup = 'rules'

const findResult = (test: DesignTest | null, { id, isOff }: ModelPromise) =>
  isOff ? undefined : test?.result.promises.find((item) => item.id === id)

type ListedPromise = ModelPromise & VerdictRequirement

/** Gives each promise of the current model its state in the latest test or in the current one. */
function useListedPromises({ view, test }: PromisesProps, isJudging: boolean): ListedPromise[] {
  const progress = useStore(challengeStore, ({ submission }) => submission?.progress)
  const promises = useMemo(() => listModelPromises(view.model), [view.model])
  const { requirements } = test
    ? deriveOwnDesignVerdict(test.result)
    : deriveProgressVerdict(
        isJudging ? progress : null,
        promises.map(({ id, name }) => ({ id, text: name })),
      )
  return promises.map((promise) => {
    const found = promise.isOff ? undefined : requirements.find(({ id }) => id === promise.id)
    return { ...promise, text: promise.name, state: found?.state ?? 'untested' }
  })
}

/** Broken and untested promises come first, and the others are grouped by their operation. */
export function Promises({ view, test, isJudging }: PromisesProps & { isJudging: boolean }) {
  const { model } = view
  const promises = useListedPromises({ view, test }, isJudging)
  const open = useStore(openOperationStore, ({ id }) => id) ?? model.operations[0]?.id
  const broken = promises.filter(({ state }) => state === 'failed')
  // The summary also counts the promises that are turned off.
  const untested = promises.filter(({ id }) =>
    test?.result.promises.some((item) => item.id === id && item.status === 'untested'),
  )
  const unmet = [...broken, ...untested]
  const isAllMet = unmet.every(({ isOff }) => isOff)
  const isSelected = ({ id, isOff }: ModelPromise) => !isOff && id === test?.selected?.id
  const renderList = (items: readonly ListedPromise[]) => (
    <RequirementList requirements={items} isEmphasized={isSelected}>
      {(promise) => (
        <PromiseItem
          key={promise.id}
          {...{ view, test, promise }}
          isSelected={isSelected(promise)}
        />
      )}
    </RequirementList>
  )
  const hasSteps = promises.length > 0
  const groups = [
    { id: rulesGroup, name: t('model.rules') },
    ...model.operations,
    { id: undefined, name: t('model.wholeSystem') },
  ]
  return (
    <section data-outdated={test?.isCurrent === false}>
      <header>
        <h3>{t('model.promises')}</h3>
      </header>
      {!hasSteps && <small>{t('model.noPromises')}</small>}
      {hasSteps && !test && !isJudging && <small>{t('model.resultLifetime')}</small>}
      {test?.isCurrent === false && <p className="caveat">{t('model.outdated')}</p>}
      {test?.isCurrent && <p className="dim">{describeTestResult(test.result)}</p>}
      {test?.isCurrent && test.platformVersion && !hasCurrentRules(test.platformVersion) && (
        <p className="caveat">{t('model.earlierResult')}</p>
      )}
      {renderList(broken)}
      {test && untested.length + test.result.gaps.length > 0 && (
        <details open className="model-gaps">
          <summary>{t('model.gaps')}</summary>
          {renderList(untested)}
          <ul>
            {test.result.gaps.map(({ code, values }) => (
              <li key={code}>
                <small>{t(`modelGap.${code}`, values)}</small>
              </li>
            ))}
          </ul>
        </details>
      )}
      {groups.map(({ id, name }) => {
        const all = promises.filter(({ operation, rule }) => (rule ? rulesGroup : operation) === id)
        const items = all.filter((promise) => !unmet.includes(promise))
        const { met, held } = countRequirements(all)
        const count = all.filter(({ isOff }) => !isOff).length
        return (
          items.length > 0 && (
            <details key={id ?? ''} open={(id === open || id === rulesGroup) && isAllMet}>
              <summary>
                {name}{' '}
                <small className="model-count">
                  {held > 0
                    ? t('model.heldSoFarCount', { held, count })
                    : t(test ? 'model.heldCount' : 'model.promiseCount', { held: met, count })}
                </small>
              </summary>
              {renderList(items)}
            </details>
          )
        )
      })}
    </section>
  )
}

function PromiseItem(props: PromisesProps & { promise: ListedPromise; isSelected: boolean }) {
  const { view, test, promise, isSelected } = props
  const { id, isOff, withinMs, state } = promise
  const result = findResult(test, promise)
  const breach = result?.breach
  const isDrawn = useStore(viewStore, ({ tab }) => tab === 'result') && isSelected
  const item = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (isSelected) requestAnimationFrame(() => item.current?.scrollIntoView({ block: 'nearest' }))
  }, [isSelected])
  const limit = (
    <NumberBlank
      isDuration
      label={t('model.limit')}
      range={modelLimits.withinMs}
      value={withinMs}
      onChange={(ms, gesture) => editPromise(id, { withinMs: ms }, gesture)}
    />
  )
  return (
    <div ref={item} className="model-promise">
      <p>{describePromise(promise, limit)}</p>
      {result?.reason && !breach && (
        <small>
          <CodeText
            text={
              state === 'failed'
                ? applyBoardNames(test?.design, result.reason)
                : t('model.untested', { reason: result.reason })
            }
          />
        </small>
      )}
      {test && breach && isSelected && (
        <BreachLinks view={view} test={test} promise={promise} breach={breach} />
      )}
      <div className="model-links">
        {state === 'held' && <small>{t('requirementStates.held')}</small>}
        {!result && state !== 'held' && (
          <small>{t(isOff ? 'model.turnedOff' : 'model.noResult')}</small>
        )}
        {result?.status === 'held' && <small>{t('model.held', { probes: result.probes })}</small>}
        {test && result?.breach && !isDrawn && (
          <TextButton onClick={() => showBreach(test, result)}>{t('model.showBreach')}</TextButton>
        )}
        <TextButton data-quiet onClick={() => editPromise(id, { isOff: !isOff || undefined })}>
          {t(isOff ? 'model.turnOn' : 'model.turnOff')}
        </TextButton>
      </div>
    </div>
  )
}

function BreachLinks(props: {
  view: ModelView
  test: DesignTest
  promise: ModelPromise
  breach: Breach
}) {
  const { view, test, promise, breach } = props
  const { moment, lab, failure } = breach
  const [showsHint, setShowsHint] = useState(false)
  // These need a condition, an index, or another order of steps, which no part provides.
  const showsArrows = promise.rule?.kind !== 'atMost' && promise.kind !== 'distinct'
  // A unique index can enforce only a limit of one.
  const showsPlaces = promise.rule?.kind !== 'atMost' || promise.rule.limit === 1
  const stepThrough = () => {
    // The breach is detected by the test's own read, long after the code that caused it ran.
    const { event } =
      failure?.story.rows.find(({ location, path }) => location && path[0] !== usersService) ??
      moment
    showFailingMoment(labStore.get().id!, test.files, { ...moment, event }, failure?.requirement)
    openInTrace(event)
  }
  return (
    <>
      <div className="model-links">
        {test.hasSameModel && (
          <TextButton onClick={stepThrough}>{t('model.stepThrough')}</TextButton>
        )}
        <TextButton aria-expanded={showsHint} onClick={() => setShowsHint(!showsHint)}>
          {t('model.hint')}
        </TextButton>
      </div>
      {showsHint && (
        <small lang="en">
          <CodeText text={chooseHint(promise, findResult(test, promise)?.reason)} />{' '}
          {lab && <a href={`#${lab}`}>{getLabTitle(catalogueStore.get().catalogue, lab)}</a>}
        </small>
      )}
      {showsPlaces && (
        <PlaceLinks view={view} step={breach.step} failure={failure} showsArrows={showsArrows} />
      )}
    </>
  )
}
