import type { ReactNode, Ref } from 'react'
import './with-machine.css'

interface WithMachineProps {
  /** A live diagram that lies across: `diagram(name, 'LR')`. */
  readonly machine: ReactNode
  /** The picture needs height more than width: the machine stands beside it in any wide place. */
  readonly beside?: boolean
  readonly className: string
  /** The picture without the machine. */
  readonly ref?: Ref<HTMLDivElement>
  readonly children: ReactNode
}

/**
 * A picture with its state machine in sight at every size: below it, or beside it where the place is low and wide.
 * Styles can ask for the room that the picture has with `@container picture`.
 */
export function WithMachine({ beside = false, children, className, machine, ref }: WithMachineProps) {
  return (
    <div className="with-machine-place">
      <div className="with-machine" data-beside={beside}>
        <div>
          <div className="with-machine-picture">
            <div className={className} ref={ref}>
              {children}
            </div>
          </div>
          <div className="with-machine-diagram">{machine}</div>
        </div>
      </div>
    </div>
  )
}
