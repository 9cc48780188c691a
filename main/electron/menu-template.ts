/** Converts the page's description of its menus to Electron's templates. */
import type { ContextMenuParams, MenuItemConstructorOptions } from 'electron'
import type { DesktopLabels, MenuBarMenu } from '../../app/contract/desktop.ts'

type MenuEntry = MenuBarMenu['items'][number]

export function createMenuBarTemplate(
  menus: readonly MenuBarMenu[],
  platform: NodeJS.Platform,
  run: (id: string) => void,
): MenuItemConstructorOptions[] {
  const isMac = platform === 'darwin'
  const convert = (entry: MenuEntry): MenuItemConstructorOptions => {
    if (entry === '-') return { type: 'separator' }
    if ('items' in entry) return { label: entry.label, submenu: entry.items.map(convert) }
    const { id, label, enabled, chord, checked, role } = entry
    // On macOS, native dialogs also paste through these items, and the system enables them itself.
    if (role !== undefined) return { id, label, role, enabled: enabled || isMac }
    // The page handles every shortcut, so the menu only displays it. macOS always registers it, but
    // offers the menu only keys that the page left unhandled. That includes typing and caret moves.
    const isShown = chord !== undefined && (!isMac || /^Mod\+|\bF\d+$/.test(chord))
    return {
      id,
      label,
      enabled,
      ...(checked !== undefined && { type: 'radio', checked }),
      ...(isShown && { accelerator: toAccelerator(chord), registerAccelerator: false }),
      click: () => run(id),
    }
  }
  return menus.map(({ label, role, items }) => ({
    label,
    ...(isMac && role && { role }),
    submenu: items.map(convert),
  }))
}

function toAccelerator(chord: string): string {
  return chord.replace('Mod', 'CommandOrControl').replace('Arrow', '').replace(/\+$/, 'Plus')
}

type ContextMenuTarget = Pick<ContextMenuParams, 'isEditable' | 'selectionText' | 'linkURL'> & {
  readonly editFlags: Partial<ContextMenuParams['editFlags']>
}

/** Returns no items if the user clicked neither a text field, a selection, nor a web link. */
export function createContextMenuTemplate(
  { isEditable, selectionText, linkURL, editFlags }: ContextMenuTarget,
  labels: DesktopLabels,
  copyText: (text: string) => void,
): MenuItemConstructorOptions[] {
  const item = (
    role: 'undo' | 'redo' | 'cut' | 'copy' | 'paste' | 'selectAll',
    enabled = false,
  ): MenuItemConstructorOptions => ({ role, label: labels[role], enabled })
  if (isEditable) {
    return [
      item('undo', editFlags.canUndo),
      item('redo', editFlags.canRedo),
      { type: 'separator' },
      item('cut', editFlags.canCut),
      item('copy', editFlags.canCopy),
      item('paste', editFlags.canPaste),
      { type: 'separator' },
      item('selectAll', editFlags.canSelectAll),
    ]
  }
  const copyLink = { label: labels.copyLink, click: () => copyText(linkURL) }
  return [
    ...(selectionText === '' ? [] : [item('copy', true)]),
    ...(/^https?:/.test(linkURL) ? [copyLink] : []),
  ]
}
