import type { ParamValues } from '../../../../contract/param.ts'
import { buildScenario } from '../../../../scenario/recipe.ts'
import { getTaskParam, listTaskControls } from '../../../../scenario/task-link.ts'
import { diagramScenario, recipeWithAnswer } from '../../../../scenario/task-run.ts'
import { OfferedSetting } from '../../learn/StepControls.tsx'
import { isSettingVisible } from '../../parameters/use-settings.ts'
import type { Attempt } from './use-attempt.ts'

/** Returns all settings of the answer's run. They decide which controls apply, and limit those that depend on others. */
function getRunSettings({ lab, task, answer }: Attempt): ParamValues {
  if (task.kind === 'diagram') return diagramScenario(lab, task, answer).params
  if (task.kind !== 'settings' || !task.requirements[0]) return answer
  return buildScenario(lab, recipeWithAnswer(lab, task, task.requirements[0], answer)).params
}

/** The settings that are part of a task's answer. */
export function TaskControls({ attempt }: { readonly attempt: Attempt }) {
  const { lab, task, answer, change } = attempt
  const params = getRunSettings(attempt)
  return (
    <fieldset className="task-controls" aria-label="Your settings">
      {listTaskControls(task)
        .filter(({ param }) => isSettingVisible(lab, param, params))
        .map((control) => (
          <OfferedSetting
            key={control.param}
            name={control.param}
            param={getTaskParam(lab, control)}
            params={params}
            initial={task.starter}
            onChange={(value) => change({ ...answer, [control.param]: value })}
          />
        ))}
    </fieldset>
  )
}
