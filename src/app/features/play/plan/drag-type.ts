/** Drag-and-drop data type that carries an action's name. */
export const ACTION_DRAG_TYPE = 'application/x-setpoint-act'
