/** The state of the Send form, which other panes can fill. */

import type { InputDraft } from '../../../app/analysis/inputs/recorded-inputs.ts'
import type { InputResponse } from '../../../app/model/protocol/user-inputs.ts'
import type { UserInput } from '../../../app/model/sdk/orrery.d.ts'
import { showFigure, showRunView } from '../../base/store/visible-panes.ts'
import { createStore } from '../../create-store.ts'
import { showResultTab } from '../current-run/result-panel-store.ts'
import { type InputForm, toInputForm } from './input-form.ts'

export interface ResponseChange {
  readonly before: InputResponse
  readonly isAfterEdit: boolean
}

interface SendState {
  /** Null until the user changes the form, which until then shows an input or an example. */
  readonly form: InputForm | null
  /** The selected input as it was when the user began to change the form. */
  readonly formBase: UserInput | undefined
  /** The ID of the input whose response is shown. */
  readonly selected: string | null
  /** The ID of the input that the next one follows, unless the playhead has moved. */
  readonly lastSent: string | null
  readonly hasPlayheadMoved: boolean
  /** The responses that differ from those of the previous run, by the key of their input. */
  readonly changes: ReadonlyMap<string, ResponseChange>
}

export const initialSendState: SendState = {
  form: null,
  formBase: undefined,
  selected: null,
  lastSent: null,
  hasPlayheadMoved: false,
  changes: new Map(),
}

export const sendStore = createStore(initialSendState)

export function getFormBase(): UserInput | undefined {
  const { form, formBase } = sendStore.get()
  return form === null ? undefined : formBase
}

export function startNewInput(draft?: InputDraft): void {
  sendStore.set({ form: draft ? toInputForm(draft) : null, selected: null })
}

/** Opens Send, which is under the editor in every layout. */
export function showSend(): void {
  // In Solve, this closes the view that covers the editor.
  showFigure()
  showRunView('code')
  showResultTab('send')
}
