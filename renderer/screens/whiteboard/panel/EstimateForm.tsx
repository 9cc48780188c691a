import { type FormEvent, useState } from 'react'
import type { CapacityEstimate, ChallengeContents } from '../../../../app/contract/challenges.ts'
import type { Capacity } from '../../../../app/contract/compared-texts.ts'
import { findEstimatedTrial } from '../../../../app/design/challenge/design-workspace.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { NumberField } from '../../../base/controls/NumberField.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { showError } from '../../../base/store/rpc-client-and-notices.ts'
import { saveEstimate } from '../model/challenge-store.ts'

export const estimatedQuantities = ['cores', 'databases', 'bill'] as const

/** Asks for the capacity that a stage needs. */
export function EstimateForm(props: {
  challenge: ChallengeContents
  stage: number
  saved: CapacityEstimate | undefined
}) {
  const { challenge, stage, saved } = props
  const [edit, setEdit] = useState<{
    base: Capacity | undefined
    values: Partial<Capacity> | undefined
  }>()
  const { base, values } = edit ?? { base: saved, values: saved }
  const change = (name: string, value?: number) =>
    setEdit({ base, values: { ...values, [name]: value } })
  const { title } = challenge.spec.trials[findEstimatedTrial(challenge.spec, stage)]!
  const save = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const { cores = 0, databases = 0, bill = 0 } = values ?? {}
    const capacity = { cores, databases, bill }
    const sent = { base: capacity, values }
    setEdit(sent)
    saveEstimate({ challenge: challenge.id, stage, ...capacity }, base).then(
      // The user can have continued to type during the save.
      () => setEdit((latest) => (latest === sent ? undefined : latest)),
      showError,
    )
  }
  return (
    <form className="estimate" onSubmit={save}>
      <h2>{t('challenge.estimate')}</h2>
      <p>{t('challenge.estimateHelp', { title })}</p>
      <div className="estimate-fields">
        {estimatedQuantities.map((name) => (
          <div key={name}>
            {t(`challenge.${name}`)}
            <NumberField
              label={t(`challenge.${name}`)}
              value={values?.[name]}
              min={0}
              max={1_000_000}
              onChange={(value) => change(name, value)}
              onClear={() => change(name)}
            />
          </div>
        ))}
      </div>
      <div className="row">
        <Button type="submit">{t('challenge.saveEstimate')}</Button>
        <span role="status" className="dim">
          {saved && !edit && t('challenge.estimateSaved')}
        </span>
      </div>
    </form>
  )
}
