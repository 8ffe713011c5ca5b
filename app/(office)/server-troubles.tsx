import type { Translator } from "next-intl"
import { getTranslations } from "next-intl/server"
import { Callout } from "@/components/ui/panel"
import { mayEditOffice } from "@/lib/core/office/policy"
import type { UserActor } from "@/lib/kernel/actor"
import { health, type Trouble } from "@/lib/platform/health"

/** Looked at anew after this time, so that it costs the pages of administrators nothing (milliseconds). */
const FRESH = 60_000

function wordsOf(trouble: Trouble, t: Translator<"shell">, channels: Translator<"channels">): string {
  switch (trouble.kind) {
    case "disk":
      return t("troubles.disk", trouble)
    case "mail":
      return t("troubles.mail", trouble)
    case "channel":
      return t("troubles.channel", { channel: channels(`kinds.${trouble.channel}`), minutes: trouble.minutes })
    case "backup_late":
      return t("troubles.backup_late", trouble)
    case "clock":
      return t("troubles.clock", trouble)
    case "backup_failed":
      return t("troubles.backup_failed")
  }
}

async function Troubles() {
  const { troubles } = await health(FRESH)
  if (troubles.length === 0) return null
  const t = await getTranslations("shell")
  const channels = await getTranslations("channels")
  return (
    <div className="mb-4 print:hidden">
      <Callout tone="amber" title={t("troubles.title")}>
        {troubles
          .map((trouble) => wordsOf(trouble, t, channels))
          .map((sentence) => (
            <p key={sentence} className="m-0">
              {sentence}
            </p>
          ))}
      </Callout>
    </div>
  )
}

/** Tells administrators what needs their attention on the server, on every page of the office. */
export function ServerTroubles({ actor }: { actor: UserActor }) {
  return mayEditOffice(actor) ? <Troubles /> : null
}
