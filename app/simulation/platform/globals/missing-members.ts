/** Refuses the members of Node.js's global classes that the simulation lacks. */
import { refuseMissingMembers } from '../report-refusal.ts'
import { Event } from './event-target.ts'
import { Request } from './request.ts'

export function refuseMissingGlobalMembers(URL: object): void {
  refuseMissingMembers(URL, 'URL', 'createObjectURL revokeObjectURL', 'Pass the blob itself.')
  const phases = 'NONE CAPTURING_PHASE AT_TARGET BUBBLING_PHASE'
  refuseMissingMembers(Event, 'Event', phases, 'An event has only one target.')
  refuseMissingMembers(
    Event.prototype,
    'an event',
    'cancelBubble composed composedPath eventPhase initEvent isTrusted returnValue srcElement timeStamp',
    'Use its type and its target, or the detail of a CustomEvent.',
  )
  refuseMissingMembers(
    Request.prototype,
    'a request',
    'attribute destination isHistoryNavigation isReloadNavigation',
    'It matters only in a browser.',
  )
}
