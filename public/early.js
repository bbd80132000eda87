// Runs before everything else; a file, as a host may forbid inline scripts.

// The theme stands before the first paint, so that no page flashes in the other one.
let theme
try {
  const name = `setpoint.preferences ${new URL('.', location).pathname}`
  if (!location.hash.startsWith('#/embed/')) theme = JSON.parse(localStorage.getItem(name) ?? '{}').theme
} catch {}
const dark = theme === 'dark' || (theme !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches)
document.documentElement.dataset.theme = dark ? 'dark' : 'light'

// A page that the browser had kept may name scripts that are gone: it says so instead of staying empty.
addEventListener(
  'error',
  ({ target }) => {
    const root = document.getElementById('root')
    if (!(target instanceof HTMLScriptElement) || !root || root.hasChildNodes()) return
    const again = Object.assign(document.createElement('button'), { className: 'button', textContent: 'Load it again' })
    again.addEventListener('click', () => location.reload())
    const words = Object.assign(document.createElement('p'), { textContent: 'This page could not be loaded.' })
    const main = Object.assign(document.createElement('main'), { className: 'text-page' })
    main.setAttribute('role', 'alert')
    main.append(words, again)
    root.append(main)
  },
  true,
)
