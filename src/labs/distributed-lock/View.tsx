import { formatCount } from '../../base/units.ts'
import type { LabViewProps } from '../../view/lab-view.ts'
import { Place, Scene } from '../../view/scene/Scene.tsx'
import { MAX_ANIMATED_SPEED } from '../../view/system/lane-animation.ts'
import { Options } from '../../view/touch/Options.tsx'
import { Clients, describeClient } from './view/Clients.tsx'
import type { LockSystem } from './view/data/system.ts'
import { arrangeLock } from './view/layout.ts'
import { describeLock, LockService, Storage } from './view/Services.tsx'
import { Traffic } from './view/Traffic.tsx'
import './view/system.css'

const fencingOptions = {
  none: 'off',
  maxSeen: 'highest seen',
  stamped: 'registered by holder',
  published: 'registered by service',
}

/** Draws the clients between the lock service and the storage. */
export default function View({ compact, data, params, speed }: LabViewProps) {
  const system = data as LockSystem
  const { clientCount, clients, lateRelease, lockCount, staleWrite } = system
  const note = staleWrite?.text ?? (lateRelease && `Client ${lateRelease.sender}’s late release freed the lock`)
  const states = clients.map((client) => `Client ${client.number}: ${describeClient(client)}.`)
  return (
    <Scene
      controls={
        compact && (
          <Options
            param="fencing"
            label="Fencing token check"
            current={String(params['fencing'])}
            options={fencingOptions}
          />
        )
      }
      summary={`Lock 1: ${describeLock(system)}. ${states.join(' ')}`}
    >
      {(size) => {
        const parts = { system, layout: arrangeLock(size, system) }
        return (
          <>
            <div className="lock-clients">
              <Clients {...parts} />
            </div>
            <LockService {...parts} />
            <Storage {...parts} />
            {speed <= MAX_ANIMATED_SPEED && <Traffic {...parts} speed={speed} />}
            {(!parts.layout.hasLabels || lockCount > 1) && (
              <Place box={[0, 0, size.width]}>
                {clients.length < clientCount && `${clients.length} of `}
                {formatCount(clientCount, 'clients')}
                {lockCount > 1 && `, lock 1 of ${lockCount}`}
              </Place>
            )}
            {note && (
              <Place
                box={[size.width - 260, size.height - 17, 260]}
                className="lock-note"
                tone="failed"
                object={staleWrite ? 'stale-write' : 'late-release'}
              >
                {note}
              </Place>
            )}
          </>
        )
      }}
    </Scene>
  )
}
