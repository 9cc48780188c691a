/** Handles the inputs that the learner sends into a run. */
import { CredentialReplacer, listStrings } from '../../app/analysis/inputs/credential-replacer.ts'
import { occursIn } from '../../app/analysis/inputs/value-forms.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import type { inputMethods } from '../../app/contract/inputs.ts'
import type { LabService } from '../labs/lab-service.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'

export function createInputHandlers(
  labService: LabService,
  study: StudyStore,
  identify: (value: string) => string,
): Pick<ApiHandlers, keyof typeof inputMethods> {
  return {
    listInputs: ({ lab }) => ({ inputs: study.inputs.all().filter((it) => it.lab === lab) }),
    saveInput: ({ saved, baseHash }) => study.saveInput(saved, baseHash).then(() => ({})),
    replaceCredentials: async ({ lab, input, ownValues }) => {
      const files = listStrings((await labService.lab(lab)).files.files)
      const isOwn = (value: string): boolean => ownValues.includes(value) || occursIn(files, value)
      const replacer = new CredentialReplacer({ isOwn, identify })
      return { input: replacer.replaceInInput(input), names: [...replacer.names] }
    },
  }
}
