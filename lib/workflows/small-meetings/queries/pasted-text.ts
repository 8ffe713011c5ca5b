import { withoutCalls } from "@/lib/core/meetings/rules/call-text"
import { runAside } from "@/lib/platform/aside"
import { isShortText } from "@/lib/platform/short-text"
import { readTables } from "@/lib/platform/xlsx"
import { takeBareAddresses } from "../rules/bare-addresses"
import { readPastedNames } from "../rules/pasted-names"
import type { PastedName } from "../schema/people"

/** Reads pasted names, also when they are cells of a spreadsheet. */
export async function readPastedText(
  text: string,
  units: readonly string[] = [],
): Promise<ReturnType<typeof readPastedNames>> {
  const tables = /[\t,;]/.test(text) ? await readTables({ name: "", bytes: Buffer.from(withoutCalls(text)) }) : null
  return readPastedNames(text, tables?.ok ? tables.value[0] : undefined, units)
}

/**
 * The same for a meeting's form, which also takes `addresses` that stand without a name.
 * @public The worker process imports it by name.
 */
export async function readInviteesHere(
  text: string,
  units: readonly string[],
): Promise<ReturnType<typeof readPastedNames> & { addresses: PastedName[] }> {
  const bare = takeBareAddresses(text)
  return { ...(await readPastedText(bare.rest, units)), addresses: bare.names }
}

export const readInviteesAside = runAside(
  "lib/workflows/small-meetings/queries/pasted-text",
  { readInviteesHere },
  { unless: isShortText },
)
export const readNamesAside = runAside(
  "lib/workflows/small-meetings/queries/pasted-text",
  { readPastedText },
  { unless: isShortText },
)
