import { scheduleTimeoutCheck } from './state/run/watchdog.ts'
import './styles.css'
import { createRoot } from 'react-dom/client'
import { labIdInLink } from '../scenario/sharing/codec.ts'
import { createWorkerClient } from '../worker/client.ts'
import { App } from './shell/App.tsx'
import { handleDroppedFiles } from './shell/file-drop.ts'
import { holdPlaybackWhileCovered, watchFirstPicture } from './shell/startup.ts'
import { preloadSideColumns } from './shell/workbench/lazy-columns.tsx'
import { startRouter } from './state/routing/navigation.ts'
import { connectSimulation } from './state/run/simulation-connection.ts'
import { paceSteps } from './state/run/step-timing.ts'
import { isEmbedded } from './state/session/embedded.ts'
import { useSession } from './state/session/session.ts'
import { persistPreferences } from './state/storage/preferences.ts'
import { persistProgress } from './state/storage/progress.ts'
import { listenForDataClear } from './state/storage/storage.ts'
import { afterFirstPicture } from './ui/first-picture.ts'
import { isAssetLoadError } from './ui/module-loading.ts'
import { watchTextScale } from './ui/text-scale.ts'
import { surviveTranslation } from './ui/translation.ts'
import { whenIdle } from './ui/when-idle.ts'

/** Delay before registering the service worker, so that precaching does not slow down startup. */
const SERVICE_WORKER_DELAY_MS = 3000

function start(): void {
  persistPreferences()
  persistProgress()
  const root = document.getElementById('root')
  if (!root) throw new Error('the page has no root')
  surviveTranslation(document.body)
  watchTextScale()
  createRoot(root, { onCaughtError: logCaughtError }).render(<App />)
  const connect = () => createWorkerClient(labIdInLink(location.hash))
  connectSimulation(connect, (call) => requestAnimationFrame(call), paceSteps(), scheduleTimeoutCheck)
  // Browser tests stop the page's clock while this is set.
  useSession.subscribe(({ playing }) => document.documentElement.toggleAttribute('data-plays', playing))
  holdPlaybackWhileCovered()
  watchFirstPicture()
  preloadModule(() => afterFirstPicture(() => import('./diagram/Diagram.tsx')))
  preloadModule(() => afterFirstPicture(() => import('./diagram/drawing-urls.ts')))
  preloadModule(() => afterFirstPicture(() => import('@fontsource-variable/jetbrains-mono')))
  startRouter()
  if (isEmbedded) return
  preloadModule(() => import('./shell/workbench/Workbench.tsx'))
  preloadModule(preloadSideColumns)
  listenForDataClear()
  handleDroppedFiles()
  whenIdle(() => idlePreloads.forEach(preloadModule))
  if (import.meta.env.PROD) whenIdle(() => setTimeout(storeForOfflineUse, SERVICE_WORKER_DELAY_MS))
}

function storeForOfflineUse(): void {
  import('./state/storage/offline.ts').then(
    ({ downloadForOfflineUse }) => downloadForOfflineUse(),
    () => addEventListener('online', storeForOfflineUse, { once: true }),
  )
}

/** Logs an error caught by React. Asset load failures are skipped because the page already reports them. */
function logCaughtError(error: unknown): void {
  if (!isAssetLoadError(error)) console.error(error)
}

/** The home page, dialogs and panels, which are preloaded when the browser is idle, so that they open without delay. */
const idlePreloads = [
  () => import('./shell/pages/Home.tsx'),
  () => import('./features/site/search/CommandPalette.tsx'),
  () => import('./features/site/help/HelpDialog.tsx'),
  () => import('./features/sharing/share/ShareDialog.tsx'),
  () => import('./features/play/inspect/WhyPanel.tsx'),
  () => import('./features/play/inspect/EventLog.tsx'),
  () => import('./features/play/challenges/Challenges.tsx'),
]

/** Preloads a module. A failed load is retried, and reported, when the module is needed. */
function preloadModule(load: () => Promise<unknown>): void {
  load().catch(() => undefined)
}

start()
