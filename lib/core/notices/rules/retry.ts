/** For how long a round to many people can be taken back. */
export const UNDO_SECONDS = 30
