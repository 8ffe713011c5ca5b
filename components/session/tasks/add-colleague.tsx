import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import type { TaskScene } from "./types"

export function AddColleague({ scene }: { scene: Pick<TaskScene, "eventId" | "assembly"> }): ReactElement | null {
  const t = useTranslations("tasks")
  if (ASSEMBLIES[scene.assembly].hasSecretariat) return null
  return (
    <a className="self-start py-1 text-[14px] text-blue" href={`/events/${scene.eventId}/people`}>
      {t("addColleague")}
    </a>
  )
}
