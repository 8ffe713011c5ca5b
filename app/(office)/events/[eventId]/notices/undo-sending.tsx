import { getTranslations } from "next-intl/server"
import { ActionButton } from "@/components/ui/action-form"
import { KeepFresh } from "@/components/ui/keep-fresh"
import { Callout } from "@/components/ui/panel"
import { undoableNotice } from "@/lib/core/notices/queries/deliveries"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { steerRoundAction } from "./actions"
/** Offers to take back a notice to many people while its messages still wait. */
export async function UndoSending({ eventId }: { eventId: string }) {
  const [t, notice] = await Promise.all([
    getTranslations("channels"),
    undoableNotice(await requireActor(), eventId, clock.now()),
  ])
  if (!notice) return null
  return (
    <Callout
      title={t("leavesIn", { title: notice.title, seconds: notice.seconds })}
      action={
        <ActionButton
          label={t("steer.undo")}
          done={t("undone")}
          action={steerRoundAction}
          input={{ eventId, round: notice.round, how: "undo" }}
        />
      }
    >
      <KeepFresh seconds={5} />
    </Callout>
  )
}
