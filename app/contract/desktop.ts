/** The calls between the page and the desktop shell. In a browser, they fail as `invalid`. */
import { z } from 'zod'

const noParams = z.strictObject({})
const emptyResult = z.object({})

export const desktopMethods = {
  confirmSaved: {
    params: noParams,
    result: emptyResult,
    says: 'Answers `saveRequested` after the window has sent all of its edits.',
  },
}

export const desktopEvents = {
  saveRequested: {
    payload: noParams,
    says: 'Asks the desktop window to send its edits and call `confirmSaved`, because it is about to close.',
  },
}
