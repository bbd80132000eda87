import type { AnyLab } from '../../../../contract/lab.ts'
import { setWithout, usePairing } from '../../../state/run/compare.ts'
import { SwitchControl } from '../../../ui/controls/SwitchControl.tsx'
import { useSettings } from './use-settings.ts'

/** Shows the same run without the lab's mechanism beside the user's. */
export function WithoutSwitch({ lab }: { readonly lab: AnyLab }) {
  const { values } = useSettings(lab)
  const on = usePairing() === 'without'
  const label = lab.play?.without?.label(values as never)
  if (label === undefined) return null
  const help = 'Replays what you have done in a second run, with the same traffic and faults, and shows both.'
  return (
    <div className="without-switch">
      <SwitchControl label={label} help={help} on={on} onChange={setWithout} />
    </div>
  )
}
