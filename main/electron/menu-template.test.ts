import type { MenuItemConstructorOptions } from 'electron'
import { expect, test, vi } from 'vitest'
import type { DesktopLabels, MenuCommand } from '../../app/contract/desktop.ts'
import { createContextMenuTemplate, createMenuBarTemplate } from './menu-template.ts'

function convert(item: Partial<MenuCommand>, platform: NodeJS.Platform, run = vi.fn()) {
  const items = [{ id: 'item', label: 'Item', enabled: true, ...item }]
  const [menu] = createMenuBarTemplate([{ label: 'Menu', items }], platform, run)
  return (menu!.submenu as MenuItemConstructorOptions[])[0]!
}

test.each([
  ['Mod+Shift+S', 'CommandOrControl+Shift+S'],
  ['Mod++', 'CommandOrControl+Plus'],
  ['Alt+ArrowLeft', 'Alt+Left'],
])('displays %s without registering it, so that it cannot fire twice', (chord, accelerator) => {
  expect(convert({ chord }, 'linux')).toMatchObject({ accelerator, registerAccelerator: false })
})

test('on macOS, has no shortcuts that would take keys from a text field', () => {
  const chords = ['n', 'Space', 'Shift+F', 'ArrowLeft', 'Shift+Alt+F', 'Shift+F6', 'Mod+O']
  expect(chords.filter((chord) => convert({ chord }, 'darwin').accelerator)).toEqual([
    'Shift+F6',
    'Mod+O',
  ])
})

test('sends commands to the page, and leaves roles to Electron', () => {
  const run = vi.fn()
  Reflect.apply(convert({}, 'linux', run).click!, null, [])
  expect(run).toHaveBeenCalledExactlyOnceWith('item')
  const paste = { role: 'paste', enabled: false } as const
  expect(convert(paste, 'linux')).toEqual({ id: 'item', label: 'Item', ...paste })
  expect(convert(paste, 'darwin').enabled).toBe(true)
})

test('offers only the context menu items that apply', () => {
  const labels = { copyLink: 'link' } as DesktopLabels
  const blank = { isEditable: false, selectionText: '', linkURL: '', editFlags: {} }
  const list = (target: object) =>
    createContextMenuTemplate({ ...blank, ...target }, labels, () => {})
      .filter(({ type, enabled }) => type !== 'separator' && enabled !== false)
      .map(({ role, label }) => role ?? label)
  expect(list({ linkURL: 'app://orrery/index.html#retry' })).toEqual([])
  expect(list({ selectionText: 'a', linkURL: 'https://example.com' })).toEqual(['copy', 'link'])
  expect(list({ isEditable: true, editFlags: { canPaste: true } })).toEqual(['paste'])
})
