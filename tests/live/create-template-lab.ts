import { mkdtempSync } from 'node:fs'
import path from 'node:path'
import type { TemplateName } from '../../workers/cli/args/template.ts'
import { readTemplate } from '../../workers/cli/lab-folder/read-template.ts'
import { writeFiles } from '../support/temporary-files.ts'
import { labsFolder } from '../support/test-scope.ts'

/** Writes a template to a new folder in `parent`, with changes to its settings. */
export function createTemplateLab(parent: string, template: TemplateName, changes = {}): string {
  const lab = path.join(mkdtempSync(path.join(parent, 'test-')), 'lab')
  const { files } = readTemplate(labsFolder, template, lab)
  const settings = { ...JSON.parse(files['settings.json']!), ...changes }
  writeFiles(lab, { ...files, 'settings.json': JSON.stringify(settings) })
  return lab
}
