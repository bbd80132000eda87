import type { DesignSlot, DesignTerm } from '../../../../contract/design/design-slot.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import { Dialog } from '../../../ui/Dialog.tsx'

const lines = Object.entries({
  '[*] --> A : / n = 0': 'Sets the initial state and the initial values of your variables.',
  'A --> B : event [n >= 3]': 'A transition. The first one whose guard (the condition in brackets) is true fires.',
  'A --> B : after 5 s': 'A timeout, counted from entering A.',
  'A --> B : [n >= 3]': 'A transition without an event. Its guard is checked after every event.',
  'A --> B : 4 consecutive errors':
    'An informal label. It is read by its words, and the editor shows the rule that it runs as.',
  '%% setpoint: 2': 'Turns on informal labels and gives conventional states, such as Open, their usual behavior.',
  'A : event / decision, n += 1':
    'An internal rule, which runs without leaving A. The event can also be “entry” or “exit”.',
  '+ - * / min max and or not': 'Operators for values such as 5, 250 ms, 3 min and 50%.',
  'flowchart TD': 'Starts a flowchart, which runs from its first node for each decision.',
  'A[n += 1] --> B{n > 3?}': 'In a flowchart: a step that sets a variable, followed by a condition.',
  'B -->|Yes| C[decision]': 'In a flowchart: the Yes or No branch of a condition, leading to a decision.',
}).map(([text, description]) => ({ text, description }))

const titles = {
  event: 'Events',
  answer: 'Decisions (the first is the default)',
  reading: 'Read-only values',
  slider: 'Sliders',
}

/** A syntax summary, with the events, decisions and values of this lab. */
export function LanguageReference({
  designSlot,
  onClose,
}: {
  readonly designSlot: DesignSlot<AnyLab>
  readonly onClose: () => void
}) {
  const groups = Object.entries(titles).map(
    ([kind, title]) => [title, designSlot.words.filter((word) => word.kind === kind)] as const,
  )
  return (
    <Dialog title={`${designSlot.title}: syntax`} shape="wide" onClose={onClose}>
      <p>
        {designSlot.about} Settings that your design does not use affect only the built-in reference implementation.
      </p>
      {[['Statements', lines] as const, ...groups].map(([title, words]) => (
        <section key={title} className="design-words">
          <h3>{title}</h3>
          <dl>
            {words.map(({ text, alias, description }: Pick<DesignTerm, 'text' | 'alias' | 'description'>) => (
              <div key={text}>
                <dt>
                  <code>{text}</code>
                </dt>
                <dd>
                  {description}
                  {alias && (
                    <>
                      {' '}
                      Also written <code>{alias}</code>.
                    </>
                  )}
                </dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
    </Dialog>
  )
}
