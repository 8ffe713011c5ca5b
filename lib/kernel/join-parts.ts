/** Joins the parts of an address or a job description: with spaces in Chinese, and with commas where words have spaces of their own. */
export const joinParts = (parts: readonly string[]): string =>
  parts.filter((part) => part !== "").join(parts.some((part) => /\p{sc=Han}/u.test(part)) ? " " : ", ")
