/** Detects clipped elements and text that is too small. */
import type { Page } from '@playwright/test'

/**
 * Lists the controls and headings that a pane or the viewport clips, and reports a page that
 * overflows. Elements in a scrollable container and text that ends in an ellipsis do not count.
 */
export function findClippedElements(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const tolerancePx = 1.5
    const describeElement = (element: Element) => {
      const label = element.getAttribute('aria-label') ?? element.textContent ?? ''
      return `${element.tagName.toLowerCase()}.${element.classList[0] ?? ''} "${label.slice(0, 40)}"`
    }
    const isShown = (element: Element) => {
      const { width, height } = element.getBoundingClientRect()
      return width > 1 && height > 1 && getComputedStyle(element).visibility === 'visible'
    }
    /** Returns the name of the container that clips an element, or null. */
    const findClippingContainer = (element: Element): string | null => {
      const bounds = element.getBoundingClientRect()
      let up = element.parentElement
      for (; up; up = up.parentElement) {
        const { overflowX, overflowY } = getComputedStyle(up)
        if (/auto|scroll/.test(overflowX + overflowY)) return null
        if (overflowX === 'visible' && overflowY === 'visible') continue
        const edge = up.getBoundingClientRect()
        const inside =
          bounds.left >= edge.left - tolerancePx &&
          bounds.right <= edge.right + tolerancePx &&
          bounds.top >= edge.top - tolerancePx &&
          bounds.bottom <= edge.bottom + tolerancePx
        if (!inside) return describeElement(up)
      }
      const { clientWidth, clientHeight } = document.documentElement
      const inside =
        bounds.right <= clientWidth + tolerancePx && bounds.bottom <= clientHeight + tolerancePx
      return inside ? null : 'the window'
    }
    const found: string[] = []
    const controls = 'button, a, input, select, h1, h2, h3, [role=tab], [role=slider]'
    for (const element of document.querySelectorAll(controls)) {
      if (!isShown(element) || element.closest('.monaco-editor, .hidden-text')) continue
      const by = findClippingContainer(element)
      if (by) found.push(`${describeElement(element)} is cut off by ${by}`)
    }
    for (const line of document.querySelectorAll('.cut')) {
      const isSqueezed = isShown(line) && line.clientHeight < 0.75 * line.scrollHeight
      if (isSqueezed) found.push(`${describeElement(line)} is lower than its letters`)
    }
    const page = document.documentElement
    if (page.scrollWidth > page.clientWidth) found.push(`the page is ${page.scrollWidth} px wide`)
    if (page.scrollHeight > page.clientHeight)
      found.push(`the page is ${page.scrollHeight} px high`)
    return found
  })
}

/** Lists the text that is rendered below the minimum font size, after zoom and SVG scaling. */
export function findTinyText(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const minFontPx = 11
    const getScale = (element: Element) => {
      if (element instanceof SVGGraphicsElement) return element.getScreenCTM()?.a ?? 1
      return element.currentCSSZoom
    }
    const found = new Set<string>()
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    while (texts.nextNode()) {
      const label = texts.currentNode.textContent!.trim()
      const element = texts.currentNode.parentElement
      if (label === '' || element === null || element.closest('.hidden-text, style')) continue
      const { width, height } = element.getBoundingClientRect()
      if (width <= 1 || height <= 1 || !element.checkVisibility()) continue
      const px = Number.parseFloat(getComputedStyle(element).fontSize) * getScale(element)
      const name = `${element.tagName.toLowerCase()}.${element.classList[0] ?? ''}`
      if (px < minFontPx - 0.05) found.add(`${name} "${label.slice(0, 30)}" at ${px.toFixed(1)} px`)
    }
    return [...found]
  })
}
