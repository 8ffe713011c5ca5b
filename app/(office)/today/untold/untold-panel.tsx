import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import type { Actor } from "@/lib/kernel/actor"
import { recordSummaryFor } from "@/lib/workflows/by-hand/queries/list"
import type { loadUnsentChanges } from "@/lib/workflows/by-hand/queries/unsent-changes"
import type { Matter } from "@/lib/workflows/by-hand/schema"
import { MatterRows } from "./matter-rows"
import { UnsentRows } from "./unsent-rows"

const SHOWN = 4

type Props = {
  actor: Actor
  now: Date
  matters: Matter[]
  people: number
  unsent: Awaited<ReturnType<typeof loadUnsentChanges>>
}

/** 待通知 on Today, for those who have ever had something to pass on. */
export async function UntoldPanel({ actor, now, matters, people, unsent }: Props): Promise<ReactNode> {
  const t = await getTranslations("byHand")
  const isEmpty = people === 0 && unsent.length === 0
  const record = isEmpty ? await recordSummaryFor(actor, now) : null
  if (isEmpty && !record) return null
  const more = (
    <Link href="/today/untold" className="text-[14px] text-blue">
      {matters.length > SHOWN ? t("all", { count: matters.length }) : t("record")}
    </Link>
  )
  const left = t("left", { count: people, lapsed: record?.lapsed ?? 0 })
  if (isEmpty)
    return (
      <p className="mt-0 mb-4 text-ink-2 text-sm">
        {t("title")} · <span>{left}</span> · {more}
      </p>
    )
  return (
    <Panel className="mb-4" title={t("title")} aside={people > 0 ? left : undefined} actions={more}>
      <UnsentRows changes={unsent} />
      {people > 0 ? <MatterRows matters={matters.slice(0, SHOWN)} /> : null}
    </Panel>
  )
}
