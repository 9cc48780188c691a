/** Shows the menu bar and the context menus of the window. */
import { type BrowserWindow, clipboard, Menu, type MenuItemConstructorOptions } from 'electron'
import type { DesktopLabels, MenuBarMenu } from '../../app/contract/desktop.ts'
import { createEventSender } from './api-bridge.ts'
import { createContextMenuTemplate, createMenuBarTemplate } from './menu-template.ts'

/** Installs a minimal menu bar, and returns a function that replaces it with the page's menus. */
export function createMenuBar(window: BrowserWindow): (menus: readonly MenuBarMenu[]) => void {
  const { webContents } = window
  const run = async (id: string) => {
    if (webContents.isDestroyed()) return
    // A page can open a file chooser only after a user gesture, and it does not see menu clicks.
    await webContents.executeJavaScript('0', true)
    createEventSender(webContents)('menuCommand', { id })
  }
  // The bar already takes its space, so the page is not resized when its menus arrive.
  let menu = Menu.buildFromTemplate([{ label: '&File', submenu: [{ role: 'quit' }] }])
  Menu.setApplicationMenu(menu)
  let structure = ''
  return (menus) => {
    const template = createMenuBarTemplate(menus, process.platform, (id) => void run(id))
    const nextStructure = JSON.stringify(template, (key, value: unknown) =>
      key === 'enabled' ? undefined : value,
    )
    // Replacing the bar would close a menu that the user has opened.
    if (nextStructure === structure) return enableItems(menu, template)
    structure = nextStructure
    menu = Menu.buildFromTemplate(template)
    Menu.setApplicationMenu(menu)
  }
}

function enableItems(menu: Menu, template: readonly MenuItemConstructorOptions[]): void {
  for (const { id, enabled = true, submenu } of template) {
    if (Array.isArray(submenu)) enableItems(menu, submenu)
    const item = id === undefined ? null : menu.getMenuItemById(id)
    if (item) item.enabled = enabled
  }
}

/** The editor and the map have their own menus, which suppress this one. */
export function showContextMenus(
  window: BrowserWindow,
  getLabels: () => DesktopLabels | null,
): void {
  window.webContents.on('context-menu', (_, target) => {
    const labels = getLabels()
    if (labels === null) return
    const copyText = (text: string) => void clipboard.writeText(text)
    const template = createContextMenuTemplate(target, labels, copyText)
    if (template.length === 0) return
    // A menu that the keyboard opens belongs at the caret instead of the pointer.
    const position = target.menuSourceType === 'keyboard' && { x: target.x, y: target.y }
    Menu.buildFromTemplate(template).popup({ window, ...position })
  })
}
