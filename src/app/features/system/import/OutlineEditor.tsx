import { Fragment, useState } from 'react'
import {
  type ImportChoices,
  isSamePair,
  type Outline,
  type ServicePair,
} from '../../../../labs/system/importers/write/index.ts'

interface OutlineEditorProps {
  readonly outline: Outline
  readonly choices: ImportChoices
  readonly onChange: (choices: ImportChoices) => void
}

interface CheckProps {
  readonly checked: boolean
  readonly disabled?: boolean
  readonly onChange: (checked: boolean) => void
  readonly children: React.ReactNode
}

function Check({ checked, children, disabled = false, onChange }: CheckProps) {
  return (
    <label className="system-check">
      <input
        type="checkbox"
        checked={checked}
        disabled={disabled}
        onChange={({ target }) => onChange(target.checked)}
      />
      {children}
    </label>
  )
}

const toggle = (names: readonly string[], name: string, isIn: boolean): readonly string[] =>
  isIn ? [...names, name] : names.filter((other) => other !== name)

/** Lets the user leave services out, choose the entry points and add calls. */
export function OutlineEditor({ choices, onChange, outline: { offers, services } }: OutlineEditorProps) {
  const { calls = [], omitted = [] } = choices
  const [caller, setCaller] = useState<string>()
  const entryPoints = services.filter(({ isEntry }) => isEntry).map(({ name }) => name)
  const titleOf = (name: string): string => services.find((service) => service.name === name)?.title ?? name
  const isChosen = (pair: ServicePair): boolean => calls.some((call) => isSamePair(call, pair))
  const choose = (pair: ServicePair, isAdded: boolean): void =>
    onChange({ ...choices, calls: isAdded ? [...calls, pair] : calls.filter((call) => !isSamePair(call, pair)) })
  const callees = (from: string, called: readonly string[]) =>
    services
      .filter(({ name }) => name !== from && !omitted.includes(name))
      .map(({ name: to, title }) => (
        <Check
          key={to}
          checked={called.includes(to) || isChosen({ from, to })}
          disabled={called.includes(to) && !isChosen({ from, to })}
          onChange={(isAdded) => choose({ from, to }, isAdded)}
        >
          {title}
        </Check>
      ))
  return (
    <>
      <div className="table-scroll">
        <table className="rows system-outline" aria-label="Services">
          <thead>
            <tr>
              <th scope="col">Service</th>
              <th scope="col">Entry point</th>
              <th scope="col" colSpan={2}>
                Calls
              </th>
            </tr>
          </thead>
          <tbody>
            {services.map(({ calls: called, isEntry, name, title }) => (
              <Fragment key={name}>
                <tr>
                  <th scope="row">
                    <Check
                      checked={!omitted.includes(name)}
                      onChange={(isIn) => onChange({ ...choices, omitted: toggle(omitted, name, !isIn) })}
                    >
                      <span className="unseen">Include </span>
                      {title}
                    </Check>
                  </th>
                  <td>
                    <Check
                      checked={isEntry}
                      disabled={omitted.includes(name)}
                      onChange={(isIn) => onChange({ ...choices, entryPoints: toggle(entryPoints, name, isIn) })}
                    >
                      <span className="unseen">Send traffic to {title}</span>
                    </Check>
                  </td>
                  <td>{omitted.includes(name) ? 'Left out' : called.map(titleOf).join(', ')}</td>
                  <td>
                    <button
                      type="button"
                      className="button small"
                      aria-label={`Add calls from ${title}`}
                      aria-expanded={caller === name}
                      disabled={omitted.includes(name) || services.length - omitted.length < 2}
                      onClick={() => setCaller(caller === name ? undefined : name)}
                    >
                      Add calls
                    </button>
                  </td>
                </tr>
                {caller === name && !omitted.includes(name) && (
                  <tr>
                    <td colSpan={4}>
                      <fieldset className="chips" aria-label={`Services that ${title} calls`}>
                        <span className="system-check note">{title} calls:</span>
                        {callees(name, called)}
                      </fieldset>
                    </td>
                  </tr>
                )}
              </Fragment>
            ))}
          </tbody>
        </table>
      </div>
      {offers.length > 0 && (
        <fieldset className="system-offers">
          <legend>Possible calls: select those that your services make</legend>
          {offers.map(({ from, origin, to }) => (
            <Check
              key={`${from} ${to}`}
              checked={isChosen({ from, to })}
              onChange={(isAdded) => choose({ from, to }, isAdded)}
            >
              <span>
                {titleOf(from)} → {titleOf(to)} <span className="note">({origin})</span>
              </span>
            </Check>
          ))}
        </fieldset>
      )}
    </>
  )
}
