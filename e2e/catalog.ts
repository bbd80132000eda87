import { labIds, loadLab } from '../src/labs/catalog.ts'
import { withTools } from '../tests/labs/with-tools.ts'

const selected = labIds.filter((id) => id === (process.env['SETPOINT_LAB'] ?? id))

/** The labs with their tools, or only the one that `npm test -- <lab>` checks. Loading all of them takes seconds. */
export const catalog = await Promise.all(selected.map(async (id) => withTools((await loadLab(id))!)))
