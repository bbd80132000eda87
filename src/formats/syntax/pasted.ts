/** Matches a command that continues on the next line, or whose own flags configure etcd, Consul or leader election. */
const CONFIGURING_COMMAND =
  /\\\s*$|[\s=]--?(?:election-timeout|heartbeat-interval|initial-cluster|bootstrap-expect|leader-elect)/

/**
 * Removes a first line with a shell prompt, such as `$ cat app.yaml`. If the command itself is the configuration, it
 * removes only the prompt.
 */
function withoutPrompt(text: string): string {
  const [line, command = ''] = /^\s*\$ (.*)\r?\n?/.exec(text) ?? []
  if (line === undefined) return text
  const output = text.slice(line.length)
  return output.trim() === '' || CONFIGURING_COMMAND.test(command) ? text.replace('$ ', '') : output
}

/** Removes a byte order mark, code fence and shell prompt, and normalises full-width digits and non-breaking spaces. */
export function cleanPastedText(text: string): string {
  const whole = withoutPrompt(text.replace(/^\uFEFF/, ''))
    .replace(/[\uFF10-\uFF19]/g, (digit) => String(digit.charCodeAt(0) - 0xff10))
    .replace(/[\u00A0\u2007\u202F]/g, ' ')
  const opening = /^\s*```\w*\r?\n/.exec(whole)
  const trimmed = whole.trimEnd()
  return opening && trimmed.endsWith('```') ? trimmed.slice(opening[0].length, -3).trimEnd() : whole
}
