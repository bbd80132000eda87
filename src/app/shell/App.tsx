import { type ReactNode, useEffect } from 'react'
import { isSystem } from '../../contract/system/lab.ts'
import { HatchPatterns } from '../charts/Hatches.tsx'
import { PageBar } from '../features/site/navigation/PageBar.tsx'
import { closeDialog, useDialogs } from '../state/page/dialogs.ts'
import { getHistoryEntryId } from '../state/page/history.ts'
import { type Page, showCurrentRoute, usePage } from '../state/routing/navigation.ts'
import { symptomTitles } from '../state/routing/symptom-routes.ts'
import { isEmbedded } from '../state/session/embedded.ts'
import { useSession } from '../state/session/session.ts'
import { Dialog } from '../ui/Dialog.tsx'
import { ErrorBoundary } from '../ui/ErrorBoundary.tsx'
import { afterFirstPicture, getFirstDrawingUrl, isPicturePending } from '../ui/first-picture.ts'
import { LoadError } from '../ui/LoadError.tsx'
import { lazyComponent } from '../ui/lazy.tsx'
import { listenForKeys } from './keyboard.ts'
import { Notices } from './Notices.tsx'
import { usePageFocus } from './page-focus.ts'
import { LoadingPage } from './pages/LoadingPage.tsx'
import { preloadSideColumns } from './workbench/lazy-columns.tsx'

/** Wraps an error that replaces the whole page. */
const errorPage = (failure: ReactNode): ReactNode => (
  <div className="page">
    <PageBar />
    <main id="main" className="text-page" tabIndex={-1}>
      {failure}
    </main>
  </div>
)

/** Loads the lab page. Unless a first picture is pending, its columns load with it, so that it appears whole. */
async function loadWorkbench() {
  const [module] = await Promise.all([import('./workbench/Workbench.tsx'), isPicturePending() || preloadSideColumns()])
  if (getFirstDrawingUrl()) await module.preloadVisuals()
  return module
}

const page = { fallback: <LoadingPage />, frame: errorPage }
const Home = lazyComponent('This page', () => import('./pages/Home.tsx'), page)
const LabNotFound = lazyComponent('This page', () => import('./pages/LabNotFound.tsx'), page)
const Workbench = lazyComponent('This lab', loadWorkbench, page)
const TaskPage = lazyComponent('This task', () => import('./workbench/TaskPage.tsx'), page)
const DrillPage = lazyComponent('This drill', () => import('./workbench/DrillPage.tsx'), page)
const Glossary = lazyComponent('The glossary', () => import('../features/site/glossary/Glossary.tsx'), page)
const Course = lazyComponent('The course', () => import('../features/course/practice/CoursePage.tsx'), page)
const Evening = lazyComponent('The evening', () => import('../features/course/evening/EveningPage.tsx'), page)
const Teachers = lazyComponent('This page', () => import('../features/course/teachers/TeachersPage.tsx'), page)
const Reflection = lazyComponent(
  'This page',
  () => import('../features/course/notebook/reflection/Reflection.tsx'),
  page,
)
const SymptomPage = lazyComponent('This page', () => import('../features/site/symptoms/SymptomPage.tsx'), page)
const PresentationPage = lazyComponent(
  'This presentation',
  () => import('../features/sharing/present/PresentationPage.tsx'),
  page,
)
const Embed = lazyComponent('This embed', () => import('../features/sharing/embed/Embed.tsx'))
const About = lazyComponent('This page', () => import('./pages/About.tsx'), page)

const dialog = {
  frame: (failure: ReactNode): ReactNode => (
    <Dialog title="Not available" onClose={closeDialog}>
      {failure}
    </Dialog>
  ),
}
const Tooltip = lazyComponent('The tooltips', () => afterFirstPicture(() => import('../ui/Tooltip.tsx')), {
  frame: () => null,
})
const Definitions = lazyComponent(
  'The definitions',
  () => afterFirstPicture(() => import('../features/site/glossary/Definitions.tsx')),
  { frame: () => null },
)
const Palette = lazyComponent('The search', () => import('../features/site/search/CommandPalette.tsx'), dialog)
const HelpDialog = lazyComponent('The help', () => import('../features/site/help/HelpDialog.tsx'), dialog)
const ShareDialog = lazyComponent('This dialog', () => import('../features/sharing/share/ShareDialog.tsx'), dialog)
const SequenceDialog = lazyComponent(
  'This dialog',
  () => import('../features/sharing/present/SequenceDialog.tsx'),
  dialog,
)
const ExportDialog = lazyComponent('The export', () => import('../features/sharing/export/ExportDialog.tsx'), dialog)
const ImportDialog = lazyComponent('The import', () => import('../features/sharing/import/ImportDialog.tsx'), dialog)
const ImportTargetDialog = lazyComponent(
  'The import',
  () => import('../features/sharing/import/ImportTargetDialog.tsx'),
  dialog,
)
const SystemImportDialog = lazyComponent(
  'The import',
  () => import('../features/builder/system/import/SystemImportDialog.tsx'),
  dialog,
)
const PlanDialog = lazyComponent('The fault schedule', () => import('../features/play/plan/PlanDialog.tsx'), dialog)
const SweepDialog = lazyComponent('The sweep', () => import('../features/play/sweep/SweepDialog.tsx'), dialog)
const TheoryDialog = lazyComponent('The theory', () => import('../features/play/theory/TheoryDialog.tsx'), dialog)

/** The root component: the current route, notices, dialogs and tooltips. */
export function App() {
  const page = usePage((state) => state.page)
  const lab = useSession((state) => state.lab?.id)
  useEffect(listenForKeys, [])
  useTitle(page)
  usePageFocus(page, lab)
  return (
    <>
      <HatchPatterns />
      {/* A lab has its own skip links. */}
      {!isEmbedded && page.kind !== 'lab' && (
        <button type="button" className="skip-link" onClick={skip}>
          Skip to content
        </button>
      )}
      <ErrorBoundary key={page.kind === 'lab' ? lab : page.kind} what="This page" frame={errorPage}>
        {() => <CurrentPage page={page} />}
      </ErrorBoundary>
      <Notices />
      <CurrentDialog />
      <Tooltip />
      <Definitions />
    </>
  )
}

function CurrentPage({ page }: { readonly page: Page }) {
  if (isEmbedded) return <Embed page={page} />
  switch (page.kind) {
    case 'starting':
      return <LoadingPage />
    case 'home':
      return <Home />
    case 'lab':
      return <Workbench />
    case 'task':
      return <TaskPage key={getHistoryEntryId()} id={page.lab} />
    case 'present':
      return <PresentationPage page={page} />
    case 'unknown':
      return <LabNotFound name={page.name} near={page.near} />
    case 'missing':
      return errorPage(<LoadError what="This lab" failure={page.failure} onRetry={() => void showCurrentRoute()} />)
    case 'glossary':
      return <Glossary key={getHistoryEntryId()} />
    case 'symptom':
      return <SymptomPage key={getHistoryEntryId()} name={page.name} />
    case 'reflection':
      return <Reflection key={getHistoryEntryId()} />
    case 'course':
      return <Course key={getHistoryEntryId()} />
    case 'evening':
      return <Evening key={getHistoryEntryId()} />
    case 'teachers':
      return <Teachers key={getHistoryEntryId()} />
    case 'drill':
      return <DrillPage key={getHistoryEntryId()} />
    case 'about':
      return <About />
  }
}

function CurrentDialog() {
  const dialog = useDialogs()
  const lab = useSession((state) => ('lab' in dialog ? dialog.lab : state.lab))
  return (
    <>
      {dialog.shown === 'help' && <HelpDialog onClose={closeDialog} />}
      {dialog.shown === 'switcher' && <Palette onClose={closeDialog} />}
      {dialog.shown === 'share' && <ShareDialog onClose={closeDialog} />}
      {dialog.shown === 'sequence' && <SequenceDialog onClose={closeDialog} />}
      {dialog.shown === 'export' && lab && <ExportDialog lab={lab} target={dialog.target} onClose={closeDialog} />}
      {dialog.shown === 'import' && lab && (
        <ImportDialog
          key={`${lab.id} ${dialog.source}`}
          lab={lab}
          source={dialog.source}
          skipped={dialog.skipped}
          initialFiles={dialog.files}
          onClose={closeDialog}
        />
      )}
      {dialog.shown === 'importTarget' && <ImportTargetDialog choices={dialog.choices} />}
      {dialog.shown === 'system-import' && isSystem(lab) && (
        <SystemImportDialog lab={lab} initialText={dialog.text} initialFiles={dialog.files} onClose={closeDialog} />
      )}
      {dialog.shown === 'plan' && lab && (
        <PlanDialog key={lab.id} lab={lab} act={dialog.act} episode={dialog.episode} onClose={closeDialog} />
      )}
      {dialog.shown === 'sweep' && lab && <SweepDialog key={lab.id} lab={lab} onClose={closeDialog} />}
      {dialog.shown === 'theory' && lab && <TheoryDialog lab={lab} law={dialog.law} onClose={closeDialog} />}
    </>
  )
}

/** Focuses the main content. An anchor link would overwrite the URL fragment, which encodes the run. */
function skip(): void {
  const main = document.getElementById('main')
  main?.focus()
  main?.scrollIntoView()
}

const titles: Readonly<Record<Page['kind'], string>> = {
  starting: document.title,
  home: 'Setpoint: a playground for distributed control and coordination',
  lab: 'Setpoint',
  task: 'Task · Setpoint',
  course: 'Course · Setpoint',
  evening: 'Your plan · Setpoint',
  teachers: 'For teachers · Setpoint',
  drill: 'On-call drill · Setpoint',
  glossary: 'Glossary · Setpoint',
  reflection: 'Reflection · Setpoint',
  symptom: 'Symptoms · Setpoint',
  present: 'Present · Setpoint',
  about: 'About · Setpoint',
  missing: 'Setpoint',
  unknown: 'Unknown lab · Setpoint',
}

function useTitle(page: Page): void {
  // A task sets its own title, which a new run must not replace.
  const lab = useSession((state) => (page.kind === 'lab' ? state.lab : undefined))
  useEffect(() => {
    const own = page.kind === 'lab' ? lab?.title : page.kind === 'symptom' && page.name && symptomTitles[page.name]
    document.title = own ? `${own} · Setpoint` : titles[page.kind]
  }, [page, lab])
}
