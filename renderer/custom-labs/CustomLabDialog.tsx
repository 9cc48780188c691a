import { useState } from 'react'
import type { LabContents } from '../../app/contract/api.ts'
import { Button, IconButton } from '../controls/Button.tsx'
import { Dialog } from '../controls/Dialog.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { labStore } from '../store/lab.ts'
import { listModuleFiles, listServiceFiles, patternVariantName } from '../store/variant-files.ts'
import {
  addServiceFile,
  removeCustomLab,
  removeServiceFile,
  renameCustomLab,
} from './custom-lab-operations.ts'
import './custom-lab.css'

/** A dialog for renaming a custom lab, managing its services and modules, and removing it. */
export function CustomLabDialog({ open, onClose }: { open: boolean; onClose: () => void }) {
  const contents = useStore(labStore, (state) => state.contents)
  return (
    <Dialog open={open} onClose={onClose} title={t('own.yourLab')} className="own-lab">
      {contents?.summary.own && <DialogContent contents={contents} onClose={onClose} />}
    </Dialog>
  )
}

function DialogContent({ contents, onClose }: { contents: LabContents; onClose: () => void }) {
  const { id, title } = contents.summary
  return (
    <>
      <Field
        label={t('own.title')}
        initialValue={title}
        button={t('own.rename')}
        isFirst
        isValid={(name) => name.trim() !== '' && name !== title}
        onDone={(name) => void renameCustomLab(id, name)}
      />
      <Services contents={contents} onClose={onClose} />
      <RemoveLabFooter
        title={title}
        onRemove={() => void removeCustomLab(id, title).then(onClose)}
      />
    </>
  )
}

/** A text input with a submit button. */
function Field(props: {
  label: string
  initialValue: string
  button: string
  isFirst?: boolean
  isValid: (text: string) => boolean
  onDone: (text: string) => void
}) {
  const { label, button, isValid, onDone } = props
  const [text, setText] = useState(props.initialValue)
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        if (isValid(text)) onDone(text.trim())
      }}
    >
      <label>
        {label}
        <input
          className="field"
          value={text}
          maxLength={120}
          onChange={({ target }) => setText(target.value)}
          {...(props.isFirst ? { 'data-first-focus': true } : {})}
        />
      </label>
      <Button type="submit" disabled={!isValid(text)}>
        {button}
      </Button>
    </form>
  )
}

const isServiceName = (name: string) => /^[a-z][a-z0-9-]{0,62}$/.test(name)

function Services({ contents, onClose }: { contents: LabContents; onClose: () => void }) {
  const files = listServiceFiles(contents)
  const modules = listModuleFiles(contents, {}, patternVariantName)
  return (
    <section aria-label={t('own.services')}>
      <ul>
        {[...files, ...modules].map((file) => (
          <li key={file}>
            {file}
            <IconButton
              icon="cross"
              size={12}
              label={t('own.takeOutOfThe', { file })}
              disabled={files.length === 1 && file === files[0]}
              onClick={() => void removeServiceFile(file)}
            />
          </li>
        ))}
      </ul>
      <Field
        label={t('own.anotherServiceSmallLetters')}
        initialValue=""
        button={t('own.addIt')}
        isValid={(name) => isServiceName(name) && !files.includes(`${name}.ts`)}
        onDone={(name) => void addServiceFile(name).then(onClose)}
      />
    </section>
  )
}

/** Asks for confirmation before it removes the lab. */
function RemoveLabFooter({ title, onRemove }: { title: string; onRemove: () => void }) {
  const [isConfirming, setConfirming] = useState(false)
  if (!isConfirming) {
    return (
      <footer>
        <Button weight="quiet" onClick={() => setConfirming(true)}>
          {t('own.removeThisLab')}
        </Button>
      </footer>
    )
  }
  return (
    <footer>
      <span>{t('own.removeItsFolderGoes', { title })}</span>
      <Button weight="bad" autoFocus onClick={onRemove}>
        {t('own.removeIt')}
      </Button>
      <Button weight="quiet" onClick={() => setConfirming(false)}>
        {t('own.keepIt')}
      </Button>
    </footer>
  )
}
