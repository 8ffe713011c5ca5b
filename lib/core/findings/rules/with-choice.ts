/** The path of a page that opens at `value`, or as a whole when there is none. */
export const withChoice = (path: string, name: string, value = ""): string =>
  value === "" ? path : `${path}?${new URLSearchParams({ [name]: value })}`
