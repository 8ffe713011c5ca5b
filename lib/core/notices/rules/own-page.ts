/** Stands in the text of a stored mail for the address of a delegate's own page, which opens it for whoever has it. */
export const ownPageMark = (participationId: string): string => `{@${participationId}}`

/** The text as it is sent. Without an address (phones cannot reach the server, or the person's links were revoked) its paragraph is left out. */
export function withOwnPage(text: string, participationId: string, address: string | null): string {
  const mark = ownPageMark(participationId)
  if (address !== null) return text.replaceAll(mark, address)
  return text
    .split("\n\n")
    .filter((paragraph) => !paragraph.includes(mark))
    .join("\n\n")
}
