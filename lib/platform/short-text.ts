/** The slowest reader of pasted text takes up to 0.2 ms for a character. */
const SHORT_TEXT = 1000

/** For `runAside`: whether a pasted text is read sooner than a worker process would start. */
export const isShortText = (text: string): boolean => text.length <= SHORT_TEXT
