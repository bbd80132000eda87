import { runSimCommand } from './sim-command.ts'
import { createProgressLine } from './sim-progress.ts'
import { stripControls } from './terminal.ts'

// A consumer such as `head` may close the pipe early.
for (const stream of [process.stdout, process.stderr]) {
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error
  })
}
const progress = createProgressLine(process.stderr)
// Without a top-level await, because the chunks that the command loads may import this one.
void runSimCommand(process.argv.slice(2), undefined, progress.update, process.stdout.isTTY, progress.announce).then(
  ({ stdout, stderr, status }) => {
    progress.clear()
    // CSV and exported files still have their control characters, which only a file or pipe may receive.
    process.stdout.write(process.stdout.isTTY ? stripControls(stdout) : stdout)
    process.stderr.write(stderr)
    process.exitCode = status
  },
)
