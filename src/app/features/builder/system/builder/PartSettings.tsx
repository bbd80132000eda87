import { ChevronDown, Plus, X } from 'lucide-react'
import { useState } from 'react'
import type { AnyLab } from '../../../../../contract/lab.ts'
import type { Field } from '../../../../../system/format/field.ts'
import type { SystemSpec } from '../../../../../system/format/types.ts'
import { ChoiceControl } from '../../../../ui/controls/ChoiceControl.tsx'
import { IconButton } from '../../../../ui/IconButton.tsx'
import { Menu } from '../../../../ui/Menu.tsx'
import { Controls } from '../../../play/parameters/Controls.tsx'
import { useSettings } from '../../../play/parameters/use-settings.ts'
import { CacheServer } from './CacheServer.tsx'
import { addMechanism, addSetting, chooseVariant, isOptionalSetting, removeByKey, removeMechanism } from './edits.ts'
import { listMechanisms, listPossibleMechanisms, type Part, readValue } from './parts.ts'

interface PartProps {
  readonly lab: AnyLab
  readonly spec: SystemSpec
  readonly part: Part
}

interface PartSettingsProps extends PartProps, Pick<GroupProps, 'title' | 'onRemove'> {
  /** Whether the mechanism with a key can be removed. By default, each one can. */
  readonly isRemovable?: (key: string) => boolean
}

/** The mechanisms and settings of a service, call or traffic source. */
export function PartSettings({ lab, spec, part, title, onRemove, isRemovable = () => true }: PartSettingsProps) {
  const absent = listPossibleMechanisms(spec, part).filter(({ values }) => !values)
  const [added, setAdded] = useState<string>()
  const items = absent.map(({ key, section, title: label }) => ({
    key,
    label,
    note: section.help,
    onSelect: () => {
      setAdded(key)
      addMechanism(spec, key, section)
    },
  }))
  const button = (
    <>
      <Plus size={14} aria-hidden /> Add mechanism <ChevronDown size={14} aria-hidden />
    </>
  )
  return (
    <>
      {items.length > 0 && (
        <div className="control-group add-mechanism">
          <Menu label="Add mechanism" button={button} items={items} />
        </div>
      )}
      <Group lab={lab} spec={spec} part={part} title={title} onRemove={onRemove} />
      {listMechanisms(spec, part).map((mechanism) => (
        <Group
          key={mechanism.key}
          lab={lab}
          spec={spec}
          part={mechanism}
          title={mechanism.title}
          isNew={mechanism.key === added}
          onRemove={
            isRemovable(mechanism.key) ? () => removeMechanism(spec, mechanism.key, mechanism.section) : undefined
          }
        />
      ))}
    </>
  )
}

interface GroupProps extends PartProps {
  readonly title: string
  /** Focuses the group when it appears. */
  readonly isNew?: boolean
  readonly onRemove?: (() => void) | undefined
}

function reveal(element: HTMLElement | null): void {
  element?.focus({ preventScroll: true })
  element?.scrollIntoView({ block: 'nearest' })
}

const isUnusualChoice = (field: Field, value: unknown): boolean =>
  field.kind === 'choice' && value !== undefined && value !== field.default

function Group({ title, isNew, onRemove, ...props }: GroupProps) {
  const { key, section } = props.part
  const fields = Object.entries(section.fields)
  const { values } = useSettings(props.lab)
  // A choice such as a transaction shows on the graph, so it is not folded away. It keeps its place while it is edited.
  const [chosen] = useState(() =>
    fields.flatMap(([name, field]) => (isUnusualChoice(field, values[`${key}.${name}`]) ? name : [])),
  )
  // A service has so many settings that its optional ones are listed with the advanced ones.
  const isAdvanced = ([name, field]: [string, Field]): boolean =>
    (field.advanced === true && !chosen.includes(name)) ||
    (section.sections !== undefined && !field.inherited && isOptionalSetting(`${key}.${name}`, section))
  const render = ([name, field]: [string, Field]) => <Setting key={name} {...props} name={name} field={field} />
  const remove = ({ currentTarget }: React.MouseEvent): void => {
    currentTarget.closest<HTMLElement>('.system-builder')?.focus({ preventScroll: true })
    onRemove?.()
  }
  return (
    <section ref={isNew ? reveal : undefined} className="control-group part-group" aria-label={title} tabIndex={-1}>
      <header>
        <h3 data-hint={section.help}>{title}</h3>
        {onRemove && <IconButton label={`Remove ${title}`} icon={X} onClick={remove} />}
      </header>
      {section.otherKeys?.['server'] && <CacheServer spec={props.spec} cache={props.part} />}
      {fields.filter((entry) => !isAdvanced(entry)).map(render)}
      {fields.some(isAdvanced) && (
        <details>
          <summary>Advanced</summary>
          {fields.filter(isAdvanced).map(render)}
        </details>
      )}
    </section>
  )
}

function Setting({ lab, spec, part, name, field }: PartProps & { readonly name: string; readonly field: Field }) {
  const key = `${part.key}.${name}`
  const value = readValue(part, name)
  const current = useSettings(lab).values[key]
  if (field.structural && field.kind === 'choice') {
    const options = Object.entries(field.options).map(([option, [label, help]]) => {
      const timingDifference = field.timingDifferences?.[option]
      return [option, { label, help, ...(timingDifference && { timingDifference }) }] as const
    })
    return (
      <ChoiceControl
        param={{ ...field, group: 'mechanism', as: 'menu', options: Object.fromEntries(options) }}
        value={value as string}
        original={value as string}
        onChange={(option) => chooseVariant(part.key, name, option, field.label)}
      />
    )
  }
  const isSet = value !== undefined
  const toggle = (): void =>
    isSet ? removeByKey(spec, key, field.label) : addSetting(spec, part.key, part.section, name)
  return (
    <>
      <Controls lab={lab} names={[key]} />
      {field.kind === 'choice' && field.advanced && current !== undefined && (
        <p className="choice-note" aria-hidden>
          {field.options[String(current)]?.[1]}
        </p>
      )}
      {isOptionalSetting(key, part.section) && (
        <button type="button" className="button small plain optional-setting" data-hint={field.help} onClick={toggle}>
          {isSet ? <X size={13} aria-hidden /> : <Plus size={13} aria-hidden />}
          {isSet ? 'Remove' : 'Add'} {field.label.replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase())}
        </button>
      )}
    </>
  )
}
