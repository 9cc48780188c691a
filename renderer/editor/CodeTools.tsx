import type { LabContents } from '../../app/contract/api.ts'
import { act, keysOf } from '../commands/command-registry.ts'
import { Button, IconButton } from '../controls/Button.tsx'
import { Icon } from '../controls/Icon.tsx'
import { Menu, MenuChoice, MenuItem, MenuLine, MenuSwitch } from '../controls/Menu.tsx'
import { Select } from '../controls/Select.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { tellFailure } from '../store/client.ts'
import { placeStore } from '../store/editor-position.ts'
import { compareWith, type LabState, labStore, reset, showFile, undoReset } from '../store/lab.ts'
import { prefer, usePreference } from '../store/preferences.ts'
import {
  definitionOf,
  differingFiles,
  filesOf,
  serviceOf,
  variantsOf,
} from '../store/variant-files.ts'
import { colourOf } from '../theme/colours.ts'
import { isCompared, toggleComparison } from './compared-code.ts'
import { VariantChoice } from './VariantChoice.tsx'

/** At the head of the code: which file, whose, compared with what, and whether it is kept. */
export function CodeTools() {
  const state = useStore(labStore, (all) => all)
  const { contents } = state
  if (!contents) return null
  return (
    <div className="tools">
      <Place saving={state.saving} />
      <FileChoice state={state} contents={contents} />
      <VariantChoice contents={contents} variant={state.variant} />
      {isCompared(state) && <Against state={state} contents={contents} />}
      <Changes state={state} />
    </div>
  )
}

const savingText = () =>
  ({ saved: t('editor.saved'), saving: t('editor.saving'), failed: t('editor.notSaved') }) as const

/** While one types: whether it is kept, and how to leave. */
function Place({ saving }: { saving: LabState['saving'] }) {
  const { line, column, focused } = useStore(placeStore, (state) => state)
  return (
    <span className="code-place num">
      {focused && <span title={t('editor.escThenTabLeaves')}>{t('editor.escTabLeaves')}</span>}
      {focused && (
        <span>
          {line}:{column}
        </span>
      )}
      <span className={saving === 'failed' ? 'failed' : undefined}>{savingText()[saving]}</span>
    </span>
  )
}

function FileChoice({ state, contents }: { state: LabState; contents: LabContents }) {
  const { file, edits, variant, against } = state
  const { own, description } = contents.summary
  const services = description?.services ?? []
  const colour = (name: string) => colourOf(services, serviceOf(name))
  const differing = against === null ? [] : differingFiles(contents, edits, against, variant)
  const named = (name: string) => (
    <>
      <i className="swatch" style={{ background: colour(name) }} />
      {name}
      {name in edits && <small className="dim"> {t('editor.edited')}</small>}
      {differing.includes(name) && <small className="dim"> {t('editor.differs')}</small>}
    </>
  )
  const files = [...filesOf(contents), ...(file in contents.definition ? [file] : [])]
  return (
    <Menu
      align="end"
      trigger={
        <Button weight="quiet" className="file" aria-label={t('editor.file', { file })}>
          <i className="swatch" style={{ background: colour(file) }} />
          <b>{file}</b>
          <Icon name="down" size={12} />
        </Button>
      }
    >
      <MenuChoice
        value={file}
        onChange={showFile}
        options={files.map((name) => ({ value: name, label: named(name) }))}
      />
      <MenuLine />
      {definitionOf(contents).map((name) => (
        <MenuItem key={name} onSelect={() => showFile(name)}>
          {own ? t('editor.edit') : t('editor.read')} {name}
        </MenuItem>
      ))}
      {own && <MenuItem onSelect={() => act('own-lab')}>{t('editor.addOrTakeOut')}</MenuItem>}
    </Menu>
  )
}

/** What the shown variant is compared with. */
function Against({ state, contents }: { state: LabState; contents: LabContents }) {
  const { variant, against } = state
  const others = variantsOf(contents).filter((name) => name !== variant)
  return (
    <>
      {/* The signs before lines of the one, and of the other. */}
      <span className="dim against">{t('editor.against')}</span>
      <Select
        label={t('editor.comparedWith')}
        value={against!}
        options={others.map((value) => ({ value, label: value }))}
        onChange={compareWith}
        quiet
      />
    </>
  )
}

function Changes({ state }: { state: LabState }) {
  const { file, edits, against, removed } = state
  const changed = file in edits
  const follow = usePreference('follow')
  return (
    <>
      <Button
        weight="quiet"
        icon="compare"
        tip={t(against === null ? 'editor.compareTip' : 'editor.endComparison')}
        keys={keysOf('compare')}
        {...(against === null ? { 'aria-label': t('editor.compare') } : {})}
        onClick={toggleComparison}
      >
        {against !== null && t('editor.done')}
      </Button>
      <IconButton
        icon="reset"
        label={
          changed ? t('editor.resetToThePattern', { file }) : t('editor.isNotEdited', { file })
        }
        disabled={!changed}
        onClick={() => void reset(file).catch(tellFailure)}
      />
      <Menu align="end" trigger={<IconButton icon="more" label={t('editor.moreAboutTheCode')} />}>
        <MenuItem
          disabled={Object.keys(edits).length === 0}
          onSelect={() => void reset().catch(tellFailure)}
        >
          {t('editor.resetAllFiles')}
        </MenuItem>
        <MenuItem disabled={!removed} onSelect={undoReset}>
          {t('editor.undoTheReset')}
        </MenuItem>
        <MenuLine />
        <MenuSwitch checked={follow} onChange={(on) => prefer({ follow: on })}>
          {t('editor.followTheRun')}
        </MenuSwitch>
      </Menu>
    </>
  )
}
