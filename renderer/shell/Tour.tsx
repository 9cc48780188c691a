import { Popover } from '@base-ui/react/popover'
import { useCallback, useEffect, useRef, useState, useSyncExternalStore } from 'react'
import { Button } from '../controls/Button.tsx'
import { t } from '../i18n/translate.ts'
import { prefer } from '../store/preferences.ts'

interface Stop {
  /** The part of the window it points at; where that is not drawn, the head of the window. */
  readonly at: string
  /** Beside it there, it covers nothing of what it speaks of. */
  readonly side: 'left' | 'top'
  readonly align: 'start' | 'end'
  readonly title: string
  readonly text: string
}

const stops = (): readonly Stop[] => [
  {
    at: '.time',
    side: 'left',
    align: 'end',
    title: t('app.read'),
    text: t('app.underlinedWordsLeadTo'),
  },
  {
    at: '[data-tour=run]',
    side: 'left',
    align: 'start',
    title: t('app.runAndWind'),
    text: t('app.runItThenDrag'),
  },
  {
    at: '.tools',
    side: 'top',
    align: 'end',
    title: t('app.changeIt'),
    text: t('app.typeIntoAnyFile'),
  },
]

/** The element, as soon as it is there: the stage may come after the tour has begun. */
function useDrawn(selector: string | undefined): Element | null {
  const follow = useCallback(
    (changed: () => void) => {
      const observer = new MutationObserver(changed)
      if (selector) observer.observe(document.body, { childList: true, subtree: true })
      return () => observer.disconnect()
    },
    [selector],
  )
  return useSyncExternalStore(follow, () => (selector ? document.querySelector(selector) : null))
}

/** After the tour one reads. */
const lesson = () => document.querySelector<HTMLElement>('.lesson')

/** Three steps through the window, for a first start. */
export function Tour({ open, onClose }: { open: boolean; onClose: () => void }) {
  const [step, setStep] = useState(0)
  const next = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (open) setStep(0)
  }, [open])
  const stop = stops()[step]
  const anchor = useDrawn(open ? stop?.at : undefined)
  if (!open || !stop) return null
  const end = () => {
    prefer({ tourDone: true })
    onClose()
  }
  const last = step === stops().length - 1
  return (
    <Popover.Root open onOpenChange={(isOpen) => !isOpen && end()} key={step}>
      <Popover.Portal>
        <Popover.Positioner
          anchor={anchor ?? document.querySelector('.top')}
          side={anchor ? stop.side : 'bottom'}
          align={anchor ? stop.align : 'center'}
          sideOffset={10}
          collisionPadding={16}
          className="above"
        >
          <Popover.Popup className="popover tour" initialFocus={next} finalFocus={lesson}>
            <Popover.Title>{stop.title}</Popover.Title>
            <Popover.Description>{stop.text}</Popover.Description>
            <footer>
              <span className="num dim">
                {t('app.of', { step: step + 1, count: stops().length })}
              </span>
              <span className="grow" />
              {!last && (
                <Button weight="quiet" onClick={end}>
                  {t('app.skip')}
                </Button>
              )}
              <Button
                ref={next}
                weight="primary"
                onClick={() => (last ? end() : setStep(step + 1))}
              >
                {last ? t('app.begin') : t('app.next')}
              </Button>
            </footer>
          </Popover.Popup>
        </Popover.Positioner>
      </Popover.Portal>
    </Popover.Root>
  )
}
