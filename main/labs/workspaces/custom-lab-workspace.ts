import type { LabContents } from '../../../app/contract/api.ts'
import { isServiceCode, labDefinitionFiles } from '../../../app/lab/lab-files.ts'
import type { LabFiles } from '../../../app/protocol/run-types.ts'
import { LabWorkspace, pickFiles } from './lab-workspace.ts'
import type { RunParams } from './workspace.ts'

/** The user's edits of a custom lab, whose own files the user can also read and change. */
export class CustomLabWorkspace extends LabWorkspace {
  /** Applies the editor's unsaved changes to the lab's files. */
  override getFilesToRun({ definition }: RunParams): LabFiles {
    const { files } = this.lab
    if (definition === undefined) return files
    const paths = [...labDefinitionFiles, ...Object.keys(definition).filter(isServiceCode)]
    return { ...files, files: { ...files.files, ...pickFiles(definition, paths) } }
  }

  override getContents(): Pick<LabContents, 'definition'> {
    return { definition: { ...this.lab.files.files } }
  }
}
