import type { LabContents } from '../../../app/contract/api.ts'
import type { WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { Menu, MenuRadioGroup } from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { labStore } from '../../base/store/lab.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { switchWorkspace } from '../../base/store/switch-workspace.ts'
import { listLabVariants, patternVariantName, userVariant } from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import {
  getAnsweredExercise,
  getEditedVariant,
  getWorkspaceEdits,
  listOpenableWorkspaces,
} from '../../base/store/workspaces.ts'
import { useStore } from '../../create-store.ts'

/** The options of a menu of variants, which lists the user's variant once for each workspace. */
export function VariantOptions({ hasDescriptions = false }: { hasDescriptions?: boolean }) {
  const state = useStore(labStore, (all) => all)
  if (state.contents === null) return null
  const builtIn = listLabVariants(state.contents).filter((name) => name !== userVariant)
  const workspaces = listOpenableWorkspaces(state)
  const getValue = (id: WorkspaceId) => (id === state.workspace ? userVariant : `/${id}`)
  const isAnswer = getAnsweredExercise(state) !== null
  const origins = workspaces.map((id) => {
    const hasEdits = Object.keys(getWorkspaceEdits(state, id)).length > 0
    return hasEdits && !isAnswer && !state.contents!.challenge && getEditedVariant(state, id)
  })
  const options = [
    ...builtIn.map((name) => ({
      value: name,
      // Folders and the command line use the ID that follows the label.
      label: (
        <span data-variant={name}>
          {getVariantLabel(name)} <code className="dim">{name}</code>
        </span>
      ),
      about: hasDescriptions && name === patternVariantName && t('editor.referenceSolution'),
    })),
    ...workspaces.map((id, index) => {
      const origin = origins[index]
      // Data from release 0.6.0 can have two workspaces for one variant.
      const copy = origins.slice(0, index + 1).filter((other) => other === origin).length
      const label = origin
        ? t('editor.editedVariant', { variant: getVariantLabel(origin), copy })
        : getVariantLabel(userVariant)
      return {
        value: getValue(id),
        label: <span data-variant={getValue(id)}>{label}</span>,
        about: hasDescriptions && isAnswer && t('editor.yourAnswer'),
      }
    }),
  ]
  const select = (value: string): void => {
    const id = workspaces.find((item) => item !== state.workspace && getValue(item) === value)
    if (id === undefined) showVariant(value)
    else switchWorkspace(id)
  }
  return <MenuRadioGroup value={state.variant} options={options} onChange={select} />
}

/** Selects a built-in variant or the user's variant. */
export function VariantSelector({ contents, variant }: { contents: LabContents; variant: string }) {
  const scenario = useStore(runSettingsStore, (settings) => settings.scenario)
  const label = getVariantLabel(variant, scenario)
  if (listLabVariants(contents).length === 1) return null
  return (
    <Menu
      align="end"
      trigger={
        <Button
          weight="quiet"
          className="variant-menu"
          aria-label={t('editor.variant', { variant: label })}
          data-variant={variant}
        >
          <span className="cut">{label}</span>
          <Icon name="down" size={12} />
        </Button>
      }
    >
      <VariantOptions hasDescriptions />
    </Menu>
  )
}
