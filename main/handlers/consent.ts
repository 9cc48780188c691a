/** Lets a window review and approve code that arrived from outside. */

import { listInputCode } from '../../app/analysis/inputs/inspect-inputs.ts'
import type { consentMethods, FileAwaitingApproval } from '../../app/contract/consent.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import { type LabFileMap, resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import { hashCodeForConsent } from '../../workers/consent-records.ts'
import { extractLabCode } from '../consent/collect-code-sources.ts'
import type { ConsentManager } from '../consent/consent.ts'
import type { LabRepository } from '../labs/lab-repository.ts'
import type { LabService } from '../labs/lab-service.ts'
import { readAnswers } from '../labs/workspaces/answer-workspace.ts'
import { userVariantId } from '../labs/workspaces/workspace.ts'
import { diffFileVersions } from './diff-file-versions.ts'

export function createConsentHandlers(
  consent: ConsentManager,
  labService: LabService,
  catalogue: LabRepository,
): Pick<ApiHandlers, keyof typeof consentMethods> {
  return {
    reviewCode: async ({
      lab: id,
      variant = userVariantId,
      code = {},
      definition = {},
      ...inputSettings
    }) => {
      const usesEdits = variant === userVariantId
      const workspace = await labService.workspaces.open(id)
      const { lab } = workspace
      const original = extractLabCode(catalogue.findOriginal(id)?.files.files ?? {})
      const services = resolveVariantFiles(lab.files.files, usesEdits ? 'pattern' : variant) ?? {}
      const inLab = consent.inspectLab(lab.files)
      const inWorkspace = usesEdits ? await workspace.readPendingEdits() : {}
      // Reading the answers also allows their starting code, which the run may contain.
      const answers = consent.hasPending ? (await readAnswers(workspace)).answers : []
      const inAnswers = (usesEdits ? answers : []).flatMap(({ exercise, pending, starting }) =>
        describeFiles('workspace', pending, starting.files).map((file) => ({
          ...file,
          exercise: exercise.id,
        })),
      )
      const inRun = consent.findPending({
        ...code,
        ...definition,
        ...listInputCode(inputSettings),
      })
      return {
        files: [
          ...describeFiles('lab', inLab, original),
          ...describeFiles('workspace', inWorkspace, services),
          ...inAnswers,
          ...describeFiles('run', inRun, { ...lab.files.files, ...services }),
        ],
      }
    },
    hasUnconfirmedCode: () => ({ isUnconfirmed: consent.hasUnconfirmedCode }),
    confirmOwnCode: ({ isOwn }) => {
      consent.confirmOwnCode(isOwn)
      return {}
    },
    approveCode: async ({ lab: id, hashes }) => {
      await labService.lab(id)
      try {
        consent.approve(hashes)
      } finally {
        // This lifts the restrictions now, so the next change in an external editor is trusted.
        const workspace = await labService.workspaces.open(id)
        await workspace.readPendingEdits()
        if (consent.hasPending) await readAnswers(workspace)
        labService.notifyChanged(id)
      }
      return {}
    },
  }
}

function describeFiles(
  origin: FileAwaitingApproval['origin'],
  files: LabFileMap,
  bases: LabFileMap,
): FileAwaitingApproval[] {
  return Object.entries(files).map(([file, text]) => {
    const base = Object.hasOwn(bases, file) ? bases[file]! : null
    return { origin, file, hash: hashCodeForConsent(text), changes: diffFileVersions(base, text) }
  })
}
