// Runs before the app. It is a separate file because a Content Security Policy may forbid inline scripts.

// Apply the theme before the first paint to avoid a flash of the wrong one.
let theme
try {
  const name = `setpoint.preferences ${new URL('.', location).pathname}`
  if (!location.hash.startsWith('#/embed/')) theme = JSON.parse(localStorage.getItem(name) ?? '{}').theme
} catch {}
const dark = theme === 'dark' || (theme !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches)
document.documentElement.dataset.theme = dark ? 'dark' : 'light'

const { files = [], pages = {}, columns = [] } = JSON.parse(document.getElementById('first-files')?.textContent ?? '{}')
const requested = new Map()

/** Requests a file once. Resolves when it has arrived, and never if it fails. */
function preload(href) {
  if (requested.has(href)) return requested.get(href)
  const kind = href.endsWith('.js')
    ? { rel: 'modulepreload' }
    : { rel: 'preload', as: href.endsWith('.css') ? 'style' : 'fetch' }
  const arrival = new Promise((onload) => {
    document.head.append(Object.assign(document.createElement('link'), kind, { href, crossOrigin: '', onload }))
  })
  requested.set(href, arrival)
  return arrival
}

const preloadAll = (hrefs) => Promise.all(hrefs.map(preload))

/** Resolves when the files of these links have arrived. A second link to a file shares its request. */
const waitForLinks = (selector) => preloadAll([...document.querySelectorAll(selector)].map(({ href }) => href))

// Requests share the bandwidth equally, so each group waits for the one that is needed before it.
const stylesheet = waitForLinks('link[as="style"]')
const shell = waitForLinks('link[rel="modulepreload"]')

/**
 * Requests a page's files, which are listed smallest first, in the order in which they run. The shell and the worker
 * then start the run while the code that draws it downloads. Resolves when all have arrived.
 */
async function preloadInOrder(hrefs) {
  await stylesheet
  const ofWorker = hrefs.filter((href) => /-shared-|\/entry-/.test(href))
  // The largest goes last, and keeps the connection busy for the round trip that follows the shell.
  void preloadAll(ofWorker.slice(0, -1)).then(() => preloadAll(ofWorker))
  await shell
  await preloadAll(hrefs)
}

/** Requests everything that the address needs for its first picture, once the poster can be drawn. The build writes the list. */
function requestFirstFiles(extension = '') {
  // A lab's file without a fragment opens its Play.
  const file = /([^/]*?)(\.html)?$/.exec(location.pathname)[1]
  const opening = [`${file}/play`, file].find((page) => Object.hasOwn(pages, page)) ?? ''
  const [, lab, rest] = /^#?\/?([^/?]*)(.*)/.exec(location.hash || opening)
  const isLesson = rest === '' || /[?&]lesson=/.test(rest)
  const isPlay = /^\/play(\?|$)/.test(rest) && !isLesson
  const page = isPlay ? `${lab}/play` : lab
  if (!Object.hasOwn(pages, page)) return undefined
  const needed = pages[page].map((index) => files[index])
  const isWanted = (href) => href.endsWith(extension)
  const arrival = preloadInOrder(needed.filter(isWanted))
  // The connection would be idle while the first picture is drawn.
  if (isPlay) void arrival.then(() => preloadAll(columns.map((index) => files[index]).filter(isWanted)))
  // A slide can need a background job before it has a picture, and jobs wait with the other downloads.
  return { lab, needed, hasPicture: (isPlay || isLesson) && !/[?&]slide=/.test(rest) }
}

const first = requestFirstFiles()
if (first?.lab) document.documentElement.dataset.frame = 'columns'
// Other downloads wait for the picture of Play, a lesson or the home page, unless they come from the offline cache.
if (first?.hasPicture && !navigator.serviceWorker?.controller)
  document.documentElement.dataset.pictureFirst = first.needed.find((href) => href.endsWith('.json')) ?? ''
addEventListener('hashchange', () => requestFirstFiles('.js'))

// A cached page may refer to scripts that no longer exist. Show an error instead of waiting forever.
addEventListener(
  'error',
  ({ target }) => {
    const waiting = document.querySelector('.loading-page main:not([role])')
    if (!(target instanceof HTMLScriptElement) || !waiting) return
    const reload = Object.assign(document.createElement('button'), { className: 'button', textContent: 'Reload' })
    reload.addEventListener('click', () => location.reload())
    const message = Object.assign(document.createElement('p'), { textContent: 'This page could not be loaded.' })
    const main = Object.assign(document.createElement('main'), { className: 'text-page' })
    main.setAttribute('role', 'alert')
    main.append(message, reload)
    waiting.replaceWith(main)
  },
  true,
)
