import { useId, useState } from 'react'
import { maxModuleDepth } from '../../../app/model/lab/lab-files.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { t } from '../../base/i18n/translate.ts'
import { createModule, isModuleNameTaken } from '../../base/store/edit-code.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { isLabOpen, labStore } from '../../base/store/lab.ts'
import { defaultModuleFolder, parseModulePath } from '../../base/store/module-path.ts'
import { getWorkspace } from '../../base/store/workspace-kinds.ts'
import { getAnsweredExercise } from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'
import './new-file-dialog.css'

/** A dialog for adding a module to the user's variant of the open lab. */
export function NewFileDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  return (
    <Dialog open={open} onClose={onClose} title={t('editor.newFile')} className="new-file">
      <NewFileForm onClose={onClose} />
    </Dialog>
  )
}

function NewFileForm({ onClose }: { onClose: () => void }) {
  const [input, setInput] = useState(defaultModuleFolder)
  const hintId = useId()
  const file = parseModulePath(input)
  const isTaken = useStore(labStore, (state) => file !== null && isModuleNameTaken(state, file))
  const isAnswer = useStore(labStore, (state) => getAnsweredExercise(state) !== null)
  const isInLab = useStore(
    labStore,
    (state) => isLabOpen(state) && getWorkspace(state).editsLabDirectly,
  )
  const help = isInLab ? t('editor.newFileInLabHelp') : t('editor.newFileHelp')
  const canCreate = file !== null && !isTaken
  // A path that ends with a folder is unfinished, so it is not marked as an error yet.
  const isInvalid = !canCreate && input !== '' && !input.endsWith('/')
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        if (!canCreate) return
        onClose()
        createModule(file)
        revealSourceLocation({ file, line: 2 }, true)
      }}
    >
      <p>{isAnswer ? t('editor.newFileInAnswerHelp') : help}</p>
      <div className="row">
        <label>
          {t('editor.filePath')}
          <input
            className="field"
            value={input}
            autoComplete="off"
            spellCheck={false}
            aria-invalid={isInvalid}
            aria-describedby={hintId}
            data-first-focus
            onFocus={({ target }) => target.setSelectionRange(input.length, input.length)}
            onChange={({ target }) => setInput(target.value)}
          />
        </label>
        <Button weight="primary" type="submit" disabled={!canCreate}>
          {t('editor.createFile')}
        </Button>
      </div>
      <p id={hintId} className={isInvalid ? 'hint invalid' : 'hint'} aria-live="polite">
        {describePath(file, isTaken)}
      </p>
    </form>
  )
}

function describePath(file: string | null, isTaken: boolean): string {
  if (file === null) return t('editor.filePathRule', { count: maxModuleDepth })
  return isTaken ? t('editor.fileExists', { file }) : t('editor.importPath', { file })
}
