// @vitest-environment happy-dom
import { expect, test } from 'vitest'
import { planImport } from '../../../../../src/app/features/sharing/import/start-run.ts'
import { usePage } from '../../../../../src/app/state/routing/navigation.ts'
import { useSession } from '../../../../../src/app/state/session/session.ts'
import { loadImportRules } from '../../../../../src/labs/breaking-point-catalog.ts'
import { loadLab } from '../../../../../src/labs/catalog.ts'
import { loadPasteImporters } from '../../../../../src/scenario/config/import.ts'

test('an import that is ready before the lab’s first frame takes no value for the user’s own', async () => {
  const lab = (await loadLab('health-checks'))!
  const importer = (await loadPasteImporters(lab)).find(({ group }) => group === 'mechanism')!
  usePage.setState({ page: { kind: 'lab' } })
  useSession.setState({ lab, preset: 'play', frame: undefined })
  const plan = planImport(lab, await loadImportRules(lab), importer, { settings: { liveFall: 3 }, sources: {} })
  expect(plan.user).toEqual({})
  expect(plan.assumed).toHaveProperty(lab.loadAndFaultSliders[0])
})
