import type { LabContents } from '../../../app/contract/api.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { Menu, MenuRadioGroup } from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { listLabVariants, patternVariantName, userVariant } from '../../base/store/variant-files.ts'

/** Selects a built-in variant or the user's variant. */
export function VariantSelector(props: {
  contents: LabContents
  variant: string
  /** True if the user's variant is the answer to an exercise. */
  isAnswer: boolean
}) {
  const { contents, variant, isAnswer } = props
  const about = isAnswer ? t('editor.yourAnswer') : t('editor.editedVariantDescription')
  const options = listLabVariants(contents).map((name) => ({
    value: name,
    label: name,
    ...(name === userVariant ? { about } : {}),
    ...(name === patternVariantName ? { about: t('editor.referenceSolution') } : {}),
  }))
  if (options.length === 1) return null
  return (
    <Menu
      align="end"
      trigger={
        <Button
          weight="quiet"
          className="variant-menu"
          aria-label={t('editor.variant', { variant })}
        >
          {variant}
          <Icon name="down" size={12} />
        </Button>
      }
    >
      <MenuRadioGroup value={variant} options={options} onChange={showVariant} />
    </Menu>
  )
}
