import type { ReactElement } from "react"
import { ownTextAction } from "@/app/(office)/today/untold/actions"
import { UnitTable } from "@/components/workflows/unit-table/unit-table"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Actor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { loadOpenParagraph } from "@/lib/workflows/unit-table/queries/read"
import type { UnitTable as Table } from "@/lib/workflows/unit-table/queries/table"
import { showLinkAction } from "../[participationId]/actions"
import {
  changePlacesAction,
  checkInPlacesAction,
  readPlacesAction,
  readReplyFormAction,
  readTypedNameAction,
} from "./actions"

const ACTIONS = {
  change: changePlacesAction,
  checkIn: checkInPlacesAction,
  readPaste: readPlacesAction,
  readForm: readReplyFormAction,
  readName: readTypedNameAction,
  link: showLinkAction,
  noticeText: ownTextAction,
}

/** The table of places with its actions. */
export async function Places({ actor, table }: { actor: Actor; table: Table }): Promise<ReactElement> {
  return (
    <UnitTable
      table={table}
      first={await loadOpenParagraph(actor, table, clock.now())}
      origin={await loadLinkAddress()}
      actions={ACTIONS}
    />
  )
}
