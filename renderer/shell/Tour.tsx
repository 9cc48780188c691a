import { Popover } from '@base-ui/react/popover'
import { useCallback, useEffect, useRef, useState, useSyncExternalStore } from 'react'
import { Button } from '../controls/Button.tsx'
import { t } from '../i18n/translate.ts'
import { updatePreferences } from '../store/preferences.ts'

interface TourStep {
  /** The selector of the anchor element. The top bar is used if that element is not rendered. */
  readonly at: string
  /** The side on which the popover does not cover what it describes. */
  readonly side: 'left' | 'top'
  readonly align: 'start' | 'end'
  readonly title: string
  readonly text: string
}

const getTourSteps = (): readonly TourStep[] => [
  {
    // Lower down, the popover would cover the answers to the lesson's first question.
    at: '.stage-head',
    side: 'left',
    align: 'start',
    title: t('app.tourLessonTitle'),
    text: t('app.tourLessonText'),
  },
  {
    at: '[data-tour=run]',
    side: 'left',
    align: 'start',
    title: t('app.tourRunTitle'),
    text: t('app.tourRunText'),
  },
  {
    at: '.tools',
    side: 'top',
    align: 'end',
    title: t('app.tourEditTitle'),
    text: t('app.tourEditText'),
  },
]

/**
 * Returns the element as soon as it exists. The simulation view can load after the tour has
 * started.
 */
function useElement(selector: string | undefined): Element | null {
  const subscribe = useCallback(
    (onChange: () => void) => {
      const observer = new MutationObserver(onChange)
      if (selector) observer.observe(document.body, { childList: true, subtree: true })
      return () => observer.disconnect()
    },
    [selector],
  )
  return useSyncExternalStore(subscribe, () => (selector ? document.querySelector(selector) : null))
}

/** The lesson receives the focus when the tour ends. */
const findLesson = () => document.querySelector<HTMLElement>('.lesson')

/** A three-step introduction for the first launch. */
export function OnboardingTour({ open, onClose }: { open: boolean; onClose: () => void }) {
  const [step, setStep] = useState(0)
  const next = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (open) setStep(0)
  }, [open])
  const stop = getTourSteps()[step]
  const anchor = useElement(open ? stop?.at : undefined)
  if (!open || !stop) return null
  const end = () => {
    updatePreferences({ tourDone: true })
    onClose()
  }
  const last = step === getTourSteps().length - 1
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
          <Popover.Popup className="popover tour" initialFocus={next} finalFocus={findLesson}>
            <Popover.Title>{stop.title}</Popover.Title>
            <Popover.Description>{stop.text}</Popover.Description>
            <footer>
              <span className="num dim">
                {t('app.tourProgress', { step: step + 1, count: getTourSteps().length })}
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
