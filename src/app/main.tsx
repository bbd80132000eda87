import './styles/tokens.css'
import './styles/base.css'
import './styles/controls.css'
import './styles/workbench.css'
import './styles/dock.css'
import './styles/guide.css'
import './styles/pages.css'
import './styles/dialogs.css'
import './styles/narrow.css'
import './styles/forced.css'
import { createRoot } from 'react-dom/client'
import { createClient } from '../worker/client.ts'
import { App } from './App.tsx'
import { followAddress } from './state/address.ts'
import { takeDroppedFiles } from './state/dropped.ts'
import { embedded } from './state/embedded.ts'
import { isMissing, loaded } from './state/loaded.ts'
import { keepPreferences } from './state/preferences.ts'
import { keepProgress } from './state/progress.ts'
import { conduct } from './state/run.ts'
import { followForgetting } from './state/stored.ts'
import { whenIdle } from './state/when-idle.ts'

/** Milliseconds after which a visitor who is still here has seen the first things happen. */
const SETTLED = 3000

function start(): void {
  keepPreferences()
  keepProgress()
  const root = document.getElementById('root')
  if (!root) throw new Error('the page has no root')
  createRoot(root, { onCaughtError: report }).render(<App />)
  conduct(createClient, (call) => requestAnimationFrame(call))
  fetchAhead(() => import('./diagram/Diagram.tsx'))
  followAddress()
  if (embedded) return
  fetchAhead(() => import('./pages/Workbench.tsx'))
  fetchAhead(() => import('./pages/Showcase.tsx'))
  followForgetting()
  takeDroppedFiles()
  whenIdle(() => soon.forEach(fetchAhead))
  if (import.meta.env.PROD) setTimeout(() => whenIdle(() => void keepForOffline()), SETTLED)
}

/** What is not there is told on the page; only a fault of the page itself is worth a line in the console. */
function report(error: unknown): void {
  if (!isMissing(error)) console.error(error)
}

async function keepForOffline(): Promise<void> {
  try {
    await navigator.serviceWorker?.register('./service-worker.js')
  } catch {
    // Without a secure connection, or with storage switched off, the page works as long as its host does.
  }
}

/** What is one click away is there before the click. */
const soon = [
  () => import('./search/Palette.tsx'),
  () => import('./panels/HelpDialog.tsx'),
  () => import('./panels/ShareDialog.tsx'),
  () => import('./panels/Why.tsx'),
  () => import('./panels/Log.tsx'),
  () => import('./panels/Challenges.tsx'),
]

/** What cannot be had now is asked for again when it is shown, and then it is told. */
function fetchAhead(load: () => Promise<unknown>): void {
  loaded(load).catch(() => undefined)
}

start()
