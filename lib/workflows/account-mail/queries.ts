import { signInRulesOf } from "@/lib/core/accounts/queries/sign-in-rules"
import { openChannels } from "@/lib/core/channels/queries"
import { loadOfficeAddress } from "@/lib/core/office/queries/link-address"
import { db, type Tx } from "@/lib/platform/db"
import { isDemo } from "@/lib/platform/demo-mailbox"

/** Whether a link to choose a password can reach anybody. The demo's mailbox is a list of messages, so it must not show one. */
export async function canMailLinks(tx: Tx = db()): Promise<boolean> {
  const mail = (await openChannels(tx)).get("mail")
  return mail !== undefined && !isDemo() && (await loadOfficeAddress(tx)) !== null
}

export const offersReset = async (tx: Tx = db()): Promise<boolean> =>
  (await signInRulesOf(tx)).resetsByMail && (await canMailLinks(tx))
