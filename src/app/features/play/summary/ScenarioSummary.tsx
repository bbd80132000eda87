import type { AnyLab } from '../../../../contract/lab.ts'
import { PLAY } from '../../../../contract/play.ts'
import { findPreset } from '../../../state/session/scenario-edits.ts'
import { useSession } from '../../../state/session/session.ts'
import { Emphasis } from '../../../ui/Emphasis.tsx'
import { ScrollPane } from '../../../ui/ScrollPane.tsx'
import { useScenarioSummary } from './Headline.tsx'
import { PausePointActions } from './PausePointActions.tsx'
import { PlayHint } from './PlayHint.tsx'

/** The lab's question and what to try. Any other scenario says what to watch, and its result at the pause point. */
export function ScenarioSummary({ lab }: { readonly lab: AnyLab }) {
  const preset = useSession((state) => (state.design ? undefined : findPreset(lab, state.preset)))
  const isGuided = preset !== undefined && preset.key !== PLAY
  const [headline, text] = useScenarioSummary() ?? (isGuided ? [preset.watch, preset.description] : [])
  return (
    <div className="scenario-summary hint-box" data-guided={isGuided}>
      {text ? (
        <>
          <ScrollPane className="scenario-text" tabIndex={0}>
            <h3 className="headline">{headline}</h3>
            <p>
              <Emphasis text={text} />
            </p>
          </ScrollPane>
          <PausePointActions />
        </>
      ) : (
        <PlayHint lab={lab} fallback={preset?.watch} />
      )}
    </div>
  )
}
