import { testDerivedFile } from '../derived-files.ts'
import { referencePages } from './reference-pages.ts'
import { loadLabsWithTools } from './with-tools.ts'

for (const { path, introduction, describeLab } of referencePages) {
  testDerivedFile(path, async () => {
    const sections = await Promise.all((await loadLabsWithTools()).map(async (lab) => describeLab(lab)))
    return `${introduction}\n${sections.join('\n\n')}\n`
  })
}
