import { isDesktopApp } from '../../platform.ts'
import { t } from '../i18n/translate.ts'
import { getRpcClient, showError, showNotice } from '../store/rpc-client-and-notices.ts'
import './print.css'

let isPrinting = false

/**
 * Prints the element of the class `printable`. The desktop app saves it as `name`.pdf instead.
 * Resolves when the element is no longer needed.
 */
export async function printPage(name: string): Promise<void> {
  if (!isDesktopApp) return window.print()
  if (isPrinting) return
  isPrinting = true
  try {
    const { file } = await getRpcClient().savePdf({ name: `${name}.pdf` })
    if (file !== null) showNotice(t('app.pdfSaved'), { detail: file })
  } catch (error) {
    showError(error)
  } finally {
    isPrinting = false
  }
}
