/** Tests that a lesson loads its diagram and describes it in the UI language. */
import { copyLabWithFixtureLesson } from './copy-lab.ts'
import { expect, isolatedTest as test } from './fixtures.ts'

test.use({ locale: 'de-DE', viewport: { width: 1440, height: 900 } })

test('shows a diagram without scrolling and describes it in German', async ({ orrery }) => {
  orrery.preferExplore()
  const page = await orrery.open(copyLabWithFixtureLesson(orrery, 'circuit-breaker'))
  const diagram = page.getByRole('img', { name: /^Von Start nach closed\. Von closed nach open: / })
  await expect(diagram).toBeVisible()
  const figure = page.getByRole('figure').filter({ has: diagram })
  expect(await figure.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0)
})
