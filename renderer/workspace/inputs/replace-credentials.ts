import {
  listCredentials,
  listStrings,
  readRunTexts,
} from '../../../app/analysis/inputs/credential-replacer.ts'
import { occursIn } from '../../../app/analysis/inputs/value-forms.ts'
import type { UserInput } from '../../../app/model/sdk/orrery.d.ts'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { getRpcClient, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { listActiveInputs } from '../../base/store/saved-inputs.ts'
import { runStore } from '../current-run/run-store.ts'

/** Replaces each credential that is not in the lab, its edits, its inputs, or the shown run. */
export async function replaceCredentials(lab: string, typed: UserInput): Promise<UserInput> {
  const { reader, result } = runStore.state
  const stored = listStrings([labStore.get().edits, listActiveInputs()])
  const ownValues = listCredentials(typed)
    .map(({ value }) => value)
    .filter((it) => occursIn(stored, it) || occursIn(readRunTexts(reader, result), it))
  const { input, names } = await getRpcClient().replaceCredentials({ lab, input: typed, ownValues })
  if (names.length > 0)
    showNotice(t('send.replaced', { names: names.join(', ') }), {
      isPersistent: true,
      topic: 'inputs',
    })
  return input
}
