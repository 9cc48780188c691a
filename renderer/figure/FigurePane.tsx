import type { ReactNode } from 'react'

/** Shows the displayed run as a `<figure>` with a caption and a play control. */
export function FigurePane({ controls }: { controls?: ReactNode }) {
  return <figure className="figure-pane">{controls}</figure>
}
