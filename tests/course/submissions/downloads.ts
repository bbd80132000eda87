// Writes a class as each course platform exports it. Canvas follows `lib/content_zipper.rb` and Moodle
// `mod/assign/classes/downloader.php`. Blackboard and Brightspace follow public scripts that unpack their downloads.
import type { Attempt, Dice, Member } from './classes.ts'

export interface Download {
  readonly files: Readonly<Record<string, string>>
  /** The platform's own roster. */
  readonly roster: string | Uint8Array
}

export interface Exporter {
  readonly idOf: (member: Member) => string
  /** Whether a download has every attempt, or only the latest. */
  readonly keepsAttempts: boolean
  readonly hasIdsInRoster: boolean
  readonly write: (members: readonly Member[], listed: readonly Member[], dice: Dice) => Download
}

export const toCsv = (rows: readonly (readonly (string | number)[])[], separator = ',', quotes = /[", \n]/): string =>
  rows
    .map((row) =>
      row.map((cell) => (quotes.test(`${cell}`) ? `"${`${cell}`.replaceAll('"', '""')}"` : cell)).join(separator),
    )
    .join('\r\n')

export const fullName = ({ given, family }: Member): string => `${given} ${family}`

const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')
const toHtml = (text: string): string =>
  text
    .split('\n')
    .map((line) => `<p>${escapeHtml(line)}</p>`)
    .join('')

const canvas: Exporter = {
  idOf: ({ number }) => `${number}`,
  keepsAttempts: false,
  hasIdsInRoster: true,
  write(members, listed) {
    let fileId = 90_000
    const files = members.flatMap((member) => {
      const attempt = member.attempts.at(-1)
      if (!attempt) return []
      const login = `${member.family}, ${member.given}`.toLowerCase().replace(/[^\p{L}\p{M}\d_]/gu, '')
      const prefix = [login, ...(attempt.isLate ? ['LATE'] : []), member.number].join('_')
      const heading = `<h1>Task 1.1 and more: ${fullName(member)}</h1>`
      if (/^https:\S+$/.test(attempt.typed))
        return [
          [
            `${prefix}_link.html`,
            `<html><head><meta http-equiv="Refresh" content="0; url=${escapeHtml(attempt.typed)}" /></head>` +
              `<body>${heading}</body></html>`,
          ],
        ]
      if (attempt.typed !== '')
        return [
          [
            `${prefix}_text.html`,
            `<!DOCTYPE html>\n<html>\n<body>\n${heading}\n` +
              `<div style="width: 600px">\n${toHtml(attempt.typed)}\n</div>\n</body>\n</html>`,
          ],
        ]
      // A file that is uploaded again gets a suffix.
      const suffix = member.attempts.length > 1 ? `-${member.attempts.length - 1}` : ''
      return attempt.files.map(({ name, text }) => {
        fileId += 1
        return [`${prefix}_${fileId}_${name.replace(/\.\w+$/, `${suffix}$&`)}`, text]
      })
    })
    const roster = toCsv([
      ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', 'Lab 1 (77)', 'Current Score'],
      ['', '', '', '', '', 'Manual Posting', ''],
      ['    Points Possible', '', '', '', '', '10.00', '(read only)'],
      // A student number may be another learner's user ID.
      ...listed.map((each) => [
        `${each.family}, ${each.given}`,
        each.number,
        each.number + 2,
        each.login,
        'Section A',
        '',
        '',
      ]),
    ])
    return { files: Object.fromEntries(files), roster }
  },
}

const moodle: Exporter = {
  idOf: ({ number }) => `${number}`,
  keepsAttempts: false,
  hasIdsInRoster: true,
  write(members, listed, dice) {
    // Folders end in an underscore up to Moodle 4.0, and can be switched off.
    const separator = dice.pick(['/', '_/', '_'])
    const files = members.flatMap((member) => {
      const { files = [], typed = '' } = member.attempts.at(-1) ?? {}
      const prefix = `${fullName(member).replaceAll('_', ' ').replaceAll("'", '')}_${member.number}_assignsubmission`
      if (typed !== '')
        return [
          [
            `${prefix}_onlinetext${separator}onlinetext.html`,
            `<!DOCTYPE html><html><body>${toHtml(typed)}</body></html>`,
          ],
        ]
      return files.map(({ name, text }) => [`${prefix}_file${separator}${name}`, text])
    })
    const [participant, ...headings] = dice.pick([
      ['Participant ', 'Identifier', 'Full name', 'Email address', 'Status', 'Grade', 'Maximum Grade'],
      ['Teilnehmer/in', 'ID', 'Vollständiger Name', 'E-Mail-Adresse', 'Status', 'Bewertung', 'Bestwertung'],
    ])
    const hasOnlineText = dice.chance(0.3)
    const rows = listed.map((member) => {
      const typed = member.attempts.at(-1)?.typed ?? ''
      const status = member.attempts.length > 0 ? 'Submitted for grading' : 'No submission'
      const text = hasOnlineText ? [typed.includes('https:') ? toHtml(typed) : ''] : []
      return [
        `${participant}${member.number}`,
        fullName(member),
        member.email,
        status,
        '',
        '100.00',
        ...(member.team ? [member.team] : []),
        ...text,
      ]
    })
    const further = [...(listed[0]?.team ? ['Group'] : []), ...(hasOnlineText ? ['Online text'] : [])]
    const roster = `\uFEFF${toCsv([[...headings, ...further], ...rows])}`
    return { files: Object.fromEntries(files), roster }
  },
}

function writeReceipt(member: Member, title: string, stem: string, { typed, files }: Attempt): string {
  const list = files.map(({ name }) => `\tOriginal filename: ${name}\n\tFilename: ${stem}_${name}\n`)
  return [
    `Name: ${fullName(member)} (${member.login})\nAssignment: ${title}`,
    'Date Submitted: Monday, October 5, 2026 10:12:00 AM EDT\nCurrent Grade: Needs Grading\n',
    `Submission Field:\n${typed === '' ? 'There is no student submission text data for this assignment.' : toHtml(typed)}\n`,
    'Comments:\nThere are no student comments for this assignment.\n',
    `Files:\n${list.join('\n') || 'No files were attached to this submission.'}`,
  ].join('\n')
}

const blackboard: Exporter = {
  idOf: ({ login }) => login,
  keepsAttempts: true,
  hasIdsInRoster: true,
  write(members, listed, dice) {
    const title = dice.pick(['Lab 1', 'Lab_1', 'week_two_homework', 'Task 1.1 and 3.2', 'hw_1_2026'])
    const files = members.flatMap((member) =>
      member.attempts.flatMap((attempt, index) => {
        const stem = `${title}_${member.login}_attempt_2026-10-${attempt.isLate ? 19 : 12}-10-1${index}-00`
        const receipt = [`${stem}.txt`, writeReceipt(member, title, stem, attempt)]
        return [receipt, ...attempt.files.map(({ name, text }) => [`${stem}_${name}`, text])]
      }),
    )
    const rows = [
      [
        'Last Name',
        'First Name',
        'Username',
        'Student ID',
        'Last Access',
        'Availability',
        `${title} [Total Pts: 10 Score] |4711`,
      ],
      ...listed.map((each) => [
        each.family,
        each.given,
        each.login,
        `20${each.number}`,
        '2026-10-05 10:12:00',
        'Yes',
        '',
      ]),
    ]
    const roster = dice.chance(0.5) ? Buffer.from(`\uFEFF${toCsv(rows, '\t', /^/)}`, 'utf16le') : toCsv(rows, ',', /^/)
    return { files: Object.fromEntries(files), roster }
  },
}

const brightspace: Exporter = {
  idOf: ({ number }) => `${number}`,
  keepsAttempts: true,
  hasIdsInRoster: false,
  write(members, listed, dice) {
    // Older versions use no folders, and no space after the name.
    const [gap, separator] = dice.pick([
      [' ', '/'],
      ['', ' - '],
    ])
    const files = members.flatMap((member) =>
      member.attempts.flatMap(({ files, typed, isLate }, index) => {
        const prefix =
          `${member.number}-88 - ${fullName(member)}${gap}- ` +
          `Oct ${isLate ? 19 : 5}, 2026 ${9 + index}12 AM${separator}`
        if (typed !== '') return [[`${prefix}submission.html`, `<html><body>${toHtml(typed)}</body></html>`]]
        return files.map(({ name, text }) => [`${prefix}${name}`, text])
      }),
    )
    const index = members.map(({ family, given }) => `<tr><td><b>${family}, ${given}</b></td></tr>`)
    const roster = toCsv([
      [
        'OrgDefinedId',
        'Username',
        'Last Name',
        'First Name',
        'Email',
        'Lab 1 Points Grade <Numeric MaxPoints:10>',
        'End-of-Line Indicator',
      ],
      ...listed.map((each) => [`#20${each.number}`, `#${each.login}`, each.family, each.given, each.email, '', '#']),
    ])
    return {
      files: { ...Object.fromEntries(files), 'index.html': `<html><table>${index.join('')}</table></html>` },
      roster,
    }
  },
}

export const exporters = { Canvas: canvas, Moodle: moodle, Blackboard: blackboard, Brightspace: brightspace }
