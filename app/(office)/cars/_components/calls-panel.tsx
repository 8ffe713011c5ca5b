import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { Callout, Panel } from "@/components/ui/panel"
import type { Actor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { wordsFor } from "@/lib/platform/messages"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { openSince } from "@/lib/workflows/by-hand/rules/lines"
import { sayTo } from "@/lib/workflows/by-hand/rules/texts"
import { noteNumbersShown } from "@/lib/workflows/by-hand/store/own-text"
import { OpenRow } from "../../today/untold/people"

type Props = { actor: Actor; now: Date; since: Date; firstIds: readonly string[] }

/** The part of 待通知 that a change of cars has made: whom to ring, and what to say. */
export async function CallsPanel({ actor, now, since, firstIds }: Props): Promise<ReactNode> {
  const t = await getTranslations("cars.calls")
  const matters = (await untoldFor(actor, now)).matters.filter(({ round }) => round.startsWith("cars:"))
  const lines = openSince(matters, since, firstIds)
  if (lines.length === 0) return <Callout tone="pine" title={t("none")} />
  for (const matter of matters.filter(({ open }) => open.some((line) => lines.includes(line))))
    await noteNumbersShown(actor, matter, matter.open, now)
  const words = wordsFor(officeLocale(), "byHand")
  return (
    <Panel title={t("title")}>
      <ul className="m-0 list-none p-0">
        {lines.map((line) => (
          <OpenRow key={line.key} line={line} say={sayTo(line, words)} now={now} />
        ))}
      </ul>
    </Panel>
  )
}
