/**
 * Lists the texts of the figures on a page that overlap, leave their drawing, or are smaller than
 * 12 px. It runs in the page, so it must not refer to anything outside itself.
 */
export function findTextProblems(): string[] {
  const problems: string[] = []
  for (const svg of document.querySelectorAll<SVGSVGElement>('svg.figure-drawing')) {
    const bounds = svg.getBoundingClientRect()
    const scale = bounds.width / svg.viewBox.baseVal.width
    const report = (problem: string) =>
      problems.push(
        `${svg.closest<HTMLElement>('[data-shot]')?.dataset.shot ?? ''} ${problem}`.trim(),
      )
    const texts = [...svg.querySelectorAll('text')].flatMap((element) => {
      const { left, right, top, bottom, height } = element.getBoundingClientRect()
      const text = element.textContent ?? ''
      if (text.trim() === '' || height === 0) return []
      const size = Number.parseFloat(
        getComputedStyle(element.firstElementChild ?? element).fontSize,
      )
      // The box of a line is taller than its letters.
      return { text, size, left, right, top: top + height * 0.2, bottom: bottom - height * 0.15 }
    })
    for (const [index, a] of texts.entries()) {
      if (a.size * scale < 11.95) report(`"${a.text}" is ${(a.size * scale).toFixed(1)} px.`)
      const isInside =
        a.left >= bounds.left - 1 &&
        a.right <= bounds.right + 1 &&
        a.top >= bounds.top - 1 &&
        a.bottom <= bounds.bottom + 1
      if (!isInside) report(`"${a.text}" is clipped.`)
      for (const b of texts.slice(index + 1)) {
        if (a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom && b.top < a.bottom)
          report(`"${a.text}" overlaps "${b.text}".`)
      }
    }
  }
  return problems
}
