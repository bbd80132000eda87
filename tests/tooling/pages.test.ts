import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { loadLab } from '../../src/labs/catalog.ts'
import { readLink } from '../../src/scenario/sharing/codec.ts'
import { writeLabPage, writeSitemap } from '../../src/tooling/pages.mjs'

const template = readFileSync('index.html', 'utf8')
const lab = { id: 'gossip', title: 'Gossip & <co>', question: 'Who said "$&"?', poster: '<p>$&</p>' }
const site = 'https://example.org/play/'

test('a lab’s file has its own title, description, picture and canonical link', () => {
  const html = writeLabPage(template, lab, 'assets/gossip.webp', site)
  expect(html).toContain('<title>Gossip &#38; &#60;co&#62; · Setpoint</title>')
  for (const key of ['name="description"', 'property="og:description"'])
    expect(html).toContain(`<meta ${key} content="Who said &#34;$&#38;&#34;?" />`)
  expect(html).toContain(`"og:image" content="${site}assets/gossip.webp"`)
  expect(html).not.toContain('og:image:width')
  expect(html).toContain(`<link rel="canonical" href="${site}gossip.html">`)
  expect(html).toContain('hidden><p>$&</p></div><div id="root">')
})

test('without SITE_URL, a lab’s file names no host', () => {
  expect(writeLabPage(template, lab, 'assets/gossip.webp', undefined)).not.toMatch(/canonical|https:/)
})

test('the sitemap lists the home page and the labs, and each of its addresses is a link', async () => {
  const labs = [(await loadLab('gossip'))!]
  const urls = writeSitemap(site, labs).match(/(?<=<loc>)[^<]+/g)
  expect(urls).toEqual([site, `${site}gossip.html`])
  expect(readLink(`${site}index.html`, labs)).toEqual({ kind: 'home' })
  for (const link of [`${site}gossip.html`, `${site}gossip.html?from=chat#`, `${site}hysteresis.html#/gossip/play`])
    expect(readLink(link, labs)).toEqual(readLink(`${site}#/gossip/play`, labs))
})
