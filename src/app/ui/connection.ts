/** Whether the browser asks to save data, or reports a connection of at most 700 kbit/s. Only Chromium tells. */
export function isConnectionLimited(): boolean {
  const { connection } = navigator as { connection?: { saveData?: boolean; effectiveType?: string } }
  return connection?.saveData === true || /[23]g/.test(connection?.effectiveType ?? '')
}
