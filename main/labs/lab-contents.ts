/** Builds what a window receives when it opens a lab. */

import type { LabContents } from '../../app/contract/api.ts'
import { getVariantOfWorkspace } from '../../app/contract/variant-workspaces.ts'
import { selectLessonGlossary } from '../../app/model/lab/glossary.ts'
import {
  listVariantNames,
  listVariantOverrides,
  resolveVariantFiles,
} from '../../app/model/lab/lab-files.ts'
import type { StudyHistory } from './study-history.ts'
import { readAnswers } from './workspaces/answer-workspace.ts'
import type { LabWorkspace } from './workspaces/lab-workspace.ts'
import { findWorkspaceOrigin } from './workspaces/workspace-origin.ts'

export async function readLabContents(
  workspace: LabWorkspace,
  study: StudyHistory,
): Promise<Omit<LabContents, 'summary'>> {
  const { lab } = workspace
  const { catalogue, files, solved } = workspace.context
  const [edits, ownNote, glossary] = await Promise.all([
    workspace.readEdits(),
    files.note(lab.id),
    catalogue.glossary(),
  ])
  const origin = findWorkspaceOrigin(workspace, edits)
  const { answers, problems } = await readAnswers(workspace)
  const hasPendingAnswer = answers.some(({ pending }) => Object.keys(pending).length > 0)
  const stored = answers.map((answer) => answer.toExerciseCode())
  const exerciseCode = stored.filter(({ exercise }) => !getVariantOfWorkspace(exercise))
  const ofVariants = stored.filter((code) => !exerciseCode.includes(code))
  const all = lab.files.files
  const variants = listVariantNames(all)
  return {
    ...(lab.revisions && {
      revisions: lab.revisions,
      solvedElsewhere: await solved.findSolvedElsewhere(lab),
    }),
    note: {
      markdown: lab.note.markdown,
      sources: lab.note.sources.map((source) => ({ ...source })),
      models: [...lab.note.models],
      doesNotModel: [...lab.note.doesNotModel],
      figures: { ...lab.note.figures },
    },
    variants: Object.fromEntries(
      variants.map((name) => [name, { ...resolveVariantFiles(all, name) }]),
    ),
    differs: Object.fromEntries(
      variants.map((name) => [name, [...listVariantOverrides(all, name)]]),
    ),
    edits,
    ...(origin !== undefined && { origin }),
    ...(exerciseCode.length > 0 && { exerciseCode }),
    variantEdits: Object.fromEntries(ofVariants.map((code) => [code.exercise, code.edits])),
    unsaved: [workspace, ...answers].flatMap(({ name }) => files.unsaved(name)),
    needsConsent: hasPendingAnswer || workspace.listPendingFiles(edits).length > 0,
    faults: [...lab.faults, ...workspace.describeUnusedEdits(edits), ...problems],
    cards: lab.cards.map((card) => ({ ...card })),
    ownNote,
    answers: study.readAnswers(lab),
    optionSeed: `${files.userSeed} ${lab.id}`,
    glossary: selectLessonGlossary(glossary, lab.id, lab.note).map(({ term, meaning }) => {
      return { term, meaning }
    }),
    ...workspace.getContents(),
  }
}
