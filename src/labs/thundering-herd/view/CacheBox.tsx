import { formatRoundedDuration } from '../../../base/units.ts'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { MechanismBox } from '../../../view/system/Boxes.tsx'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import type { CacheViewProps } from './data.ts'

const lockLabels = { free: 'Lock free', held: 'Lock held', crashed: 'Lock holder crashed' } as const
const lockTones = { free: 'idle', held: 'caution', crashed: 'failed' } as const

/** The watched cache entry, and its lock if requests are coalesced. */
export function CacheBox({ compact, onAct, system }: LabViewProps & CacheViewProps) {
  const { lock, lockLeft, name, state, time, value, waiting } = system
  const tone = state === 'fresh' ? 'fine' : state === 'stale' ? 'caution' : waiting > 0 ? 'failed' : 'idle'
  const note = lock === 'crashed' ? `unlocks in ${formatRoundedDuration(lockLeft)}` : time
  return (
    <MechanismBox title={`${name}: ${state}`} tone={tone} note={note} object="cache">
      <div className="herd-entry" data-state={state}>
        {compact ? (
          <b data-object="value" style={{ backgroundSize: `100% ${Math.round(100 * system.freshness)}%` }}>
            <span>{value}</span>
            <Press object="value" name="cached value" act="expire" label="Expire" />
          </b>
        ) : (
          <select className="menu" aria-label="Cache actions" value="" onChange={({ target }) => onAct(target.value)}>
            <option value="" label={value} hidden />
            <option value="expire" label="Expire" />
            <option value="purge" label="Purge" />
            <option value="write" label="Write" />
          </select>
        )}
        {lock && (
          <span className="herd-lock" data-tone={lockTones[lock]} data-object="lock">
            <svg width="11" height="13" viewBox="0 0 11 13" aria-hidden="true">
              <path d={`M2.5 6V4a3 3 0 0 1 6 0${lock === 'free' ? '' : 'v2'}`} fill="none" stroke="currentColor" />
              <rect y="6" width="11" height="7" rx="1.5" fill="currentColor" />
            </svg>
            {lockLabels[lock]}
          </span>
        )}
      </div>
      {compact && (
        <>
          <Gauge param="ttl" label="Fresh for" />
          <Gauge param="lockTtl" label="Lock lasts" />
        </>
      )}
    </MechanismBox>
  )
}
