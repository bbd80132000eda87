import { runnerImport } from 'vite'

const QUERY = '?goal'

/**
 * Resolves `course/steps.ts?goal` to a module that exports only the lesson's goal, so that the course page can list
 * every goal without downloading the lessons.
 * @returns {import('vite').Plugin}
 */
export function lessonGoal() {
  return {
    name: 'setpoint:lesson-goal',
    enforce: 'pre',
    async load(id) {
      if (!id.endsWith(QUERY)) return undefined
      const file = id.slice(0, -QUERY.length)
      this.addWatchFile(file)
      /** @type {{ module: { lesson: { goal: string } } }} */
      const { module } = await runnerImport(file)
      return `export default ${JSON.stringify(module.lesson.goal)}`
    },
  }
}
