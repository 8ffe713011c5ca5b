/** The fewest characters in the passphrase of a backup, in the browser and on the command line. */
export const SHORTEST_PASSPHRASE = 12
