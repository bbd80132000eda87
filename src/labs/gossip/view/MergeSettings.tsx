import type { MergeConfig } from '../../../engines/gossip/merge.ts'

interface SettingsProps {
  readonly config: MergeConfig
  /** Members that can be selected as the owner of the local table. */
  readonly members: readonly string[]
  readonly onChange: (config: MergeConfig) => void
}

const rules = {
  document: 'Version: the higher one wins',
  incarnation: 'Incarnation: only a newer “alive” overrides “dead”',
} as const

/** Controls for the merge rule, remote dead handling and local table owner. */
export function MergeSettings({ config, members, onChange }: SettingsProps) {
  const { self: _, ...others } = config
  return (
    <div className="gossip-settings">
      <label>
        Rule
        <select
          className="menu"
          value={config.rule}
          onChange={(event) => onChange({ ...config, rule: event.target.value as MergeConfig['rule'] })}
        >
          {Object.entries(rules).map(([rule, text]) => (
            <option key={rule} value={rule}>
              {text}
            </option>
          ))}
        </select>
      </label>
      {config.rule === 'incarnation' && (
        <label>
          <input
            type="checkbox"
            checked={config.remoteDead === 'suspect'}
            onChange={(event) => onChange({ ...config, remoteDead: event.target.checked ? 'suspect' : 'dead' })}
          />
          Treat remote “dead” as “suspect”
        </label>
      )}
      {config.rule === 'incarnation' && (
        <label>
          Local table owner
          <select
            className="menu"
            value={config.self ?? ''}
            onChange={({ target }) => onChange(target.value === '' ? others : { ...config, self: target.value })}
          >
            <option value="">another node</option>
            {members.map((member) => (
              <option key={member} value={member}>
                {`node ${member}`}
              </option>
            ))}
          </select>
        </label>
      )}
    </div>
  )
}
