import type { SavedLab } from '../../app/analysis/replay/write-replay.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import { challengeLabPrefix } from '../../app/design/challenge/design-replay.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import { parseLab } from './lab-folders.ts'
import type { LabRepository } from './lab-repository.ts'

/** Describes the files with which a run started. Their lab may have changed or gone since. */
export async function describeSavedLab(
  catalogue: LabRepository,
  files: LabFiles,
): Promise<SavedLab> {
  const { id } = files
  const current = await catalogue.lab(id)
  const isCustom = isCustomLab(catalogue, id)
  const lab = isCustom && !current?.replay ? parseLab(files, true) : current
  if (lab === null) throw createOrreryError('not-found', `There is no lab “${id}”.`)
  const { description, problem } = await catalogue.description(lab)
  if (description === null) throw createOrreryError('invalid', problem.message)
  const kind = isCustom ? 'custom' : lab.challenge ? 'design' : 'shipped'
  return { id: lab.replay?.lab ?? id, title: lab.note.title, description, kind }
}

/** Returns whether other computers lack the lab of a run. */
export const isCustomLab = (catalogue: LabRepository, id: string): boolean =>
  !id.startsWith(challengeLabPrefix) && catalogue.shipped(id) === null
