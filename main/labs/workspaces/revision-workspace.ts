import { LabWorkspace } from './lab-workspace.ts'

/** The user's edits of one revision, current or archived, of a lab that has several. */
export class RevisionWorkspace extends LabWorkspace {
  override beforeSave(file: string, text: string): void {
    super.beforeSave(file, text)
    this.context.revisions.beforeSaveEdit(this.lab, file, text)
  }
}
