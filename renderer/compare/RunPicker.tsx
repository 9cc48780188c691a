import type { Params } from '../../app/contract/api.ts'
import { Button } from '../controls/Button.tsx'
import { Icon } from '../controls/Icon.tsx'
import { Menu, MenuChoice } from '../controls/Menu.tsx'
import { useStore } from '../create-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { type KeptRun, keptRuns } from '../run-history/finished-runs.ts'
import { verdictText } from '../run-history/tree.ts'
import { labStore } from '../store/lab.ts'
import { signatureOf } from '../store/settings.ts'
import { mine, pattern, variantsOf } from '../store/variant-files.ts'
import { type Choice, comparison, withVariant } from './comparison-store.ts'

/** Variants whose run would not be the shown one, the reader's own code among them. */
function useVariants(): readonly string[] {
  const contents = useStore(labStore, (state) => state.contents)
  const edits = useStore(labStore, (state) => state.edits)
  const spec = useRun((run) => run.spec)
  if (contents === null || spec === null || contents.summary.id !== spec.lab) return []
  const shown = signatureOf(spec)
  const hasOwn = Object.keys(edits).length > 0
  const isOther = (variant: string, of: Params<'startRun'>) =>
    signatureOf(withVariant(of, variant, edits)) !== shown
  // What one compares with most comes first.
  const all = [...new Set([pattern, mine, ...variantsOf(contents)])]
  return all.filter((variant) => isOther(variant, spec) && (variant !== mine || hasOwn))
}

function useEarlier(): readonly KeptRun[] {
  const runs = useStore(keptRuns.store, (state) => state.runs)
  const result = useRun((run) => run.result)
  // Nothing can be laid beside the events of a measured run.
  return runs.filter((run) => run.result !== result && run.result.host === 'simulation')
}

const textOf = (choice: Choice) =>
  choice.kind === 'variant' ? `variant ${choice.variant}` : `kept ${choice.id}`

function choiceOf(text: string): Choice {
  const [kind, rest] = text.split(' ') as [string, string]
  return kind === 'kept' ? { kind, id: Number(rest) } : { kind: 'variant', variant: rest }
}

/** Beside each other, while nothing is chosen yet. */
export function VariantButtons() {
  const variants = useVariants()
  const earlier = useEarlier()
  return (
    <p className="compare-choices">
      {variants.map((variant) => (
        <Button
          key={variant}
          icon="compare"
          onClick={() => comparison.choose({ kind: 'variant', variant })}
        >
          {t('compare.with', { other: variant === mine ? t('compare.myCode') : variant })}
        </Button>
      ))}
      {earlier.length > 0 && (
        <OtherMenu label={t('compare.withAnEarlierRun')} variants={[]} earlier={earlier} />
      )}
    </p>
  )
}

/** What the shown run is compared with, and the choice of another. */
export function ChooseOther() {
  const variants = useVariants()
  const earlier = useEarlier()
  const choice = useStore(comparison.store, (state) => state.choice)
  const known = earlier.find(({ id }) => choice?.kind === 'kept' && id === choice.id)
  const label =
    choice?.kind === 'variant' ? choice.variant : (known?.title ?? t('compare.anotherRun'))
  // The chosen one is offered also where it is the shown one by now.
  const all =
    choice?.kind === 'variant' && !variants.includes(choice.variant)
      ? [...variants, choice.variant]
      : variants
  return <OtherMenu label={t('compare.with', { other: label })} variants={all} earlier={earlier} />
}

function OtherMenu(props: {
  label: string
  variants: readonly string[]
  earlier: readonly KeptRun[]
}) {
  const { label, variants, earlier } = props
  const choice = useStore(comparison.store, (state) => state.choice)
  return (
    <Menu
      side="top"
      trigger={
        <Button className="compare-other" aria-label={t('compare.compared', { label })}>
          <Icon name="compare" size={13} />
          <span className="cut">{label}</span>
          <Icon name="down" size={12} />
        </Button>
      }
    >
      <MenuChoice
        value={choice === null ? '' : textOf(choice)}
        onChange={(text) => comparison.choose(choiceOf(text))}
        options={[
          ...variants.map((variant) => ({
            value: textOf({ kind: 'variant', variant }),
            label: variant,
            about: variant === mine ? t('compare.yourCodeAsIt') : t('compare.onTheSameSchedule'),
          })),
          ...earlier.map((run) => ({
            value: textOf({ kind: 'kept', id: run.id }),
            label: run.title,
            about: t('compare.anEarlierRun', { verdict: verdictText(run.result.checks) }),
          })),
        ]}
      />
    </Menu>
  )
}
