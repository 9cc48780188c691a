import type { Download, Page } from '@playwright/test'

export async function openAbout(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Help', exact: true }).click()
  await page.getByRole('menuitem', { name: /About/ }).click()
}

export async function exportAllData(page: Page): Promise<Download> {
  await openAbout(page)
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Export all data' }).click()
  return download
}
