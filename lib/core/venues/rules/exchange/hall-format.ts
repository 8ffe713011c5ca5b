import { leadingText } from "@/lib/kernel/decoded"

/**
 * Whether a hall is described in JSON; everything else is a drawing in a table. The name counts too, so that a damaged
 * hall.json gets the right error message.
 */
export const isHallJson = (name: string, bytes: Uint8Array): boolean =>
  /\.json$/i.test(name) || /^\s*\{/.test(leadingText(bytes, 16))
