/** Text that was pasted before the search field had loaded. The field starts with it. */
export const earlySearch = { text: '' }
