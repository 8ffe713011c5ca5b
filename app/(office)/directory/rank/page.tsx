import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { LeaderOrder } from "@/components/core/rank/leader-order"
import { Callout, Panel } from "@/components/ui/panel"
import { leaderOrderFor } from "@/lib/core/rank/queries/leaders"
import { listed } from "@/lib/kernel/listed"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { DirectoryHead } from "../_components/head"
import { confirmLeaderOrderAction } from "./actions"
import { OrderForm } from "./order-form"

export async function generateMetadata() {
  return { title: (await getTranslations("rank"))("title") }
}

export default async function RankPage() {
  const order = (await leaderOrderFor(await requireActor(), clock.now())) ?? notFound()
  const t = await getTranslations("rank")
  const names = listed(
    order.changed.map(({ name }) => name),
    await getLocale(),
  )
  return (
    <>
      <DirectoryHead part="rank" />
      <div className="flex max-w-3xl flex-col gap-3">
        <Callout tone={order.isConfirmed ? "pine" : "amber"} title={t(`states.${order.state}`)}>
          {names}
        </Callout>
        <Panel padded>
          {order.mayConfirm ? (
            <OrderForm key={order.shown} order={order} />
          ) : (
            <LeaderOrder order={order} confirm={confirmLeaderOrderAction}>
              {t("readOnly")}
            </LeaderOrder>
          )}
        </Panel>
      </div>
    </>
  )
}
