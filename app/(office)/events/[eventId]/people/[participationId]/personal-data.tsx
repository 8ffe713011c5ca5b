import { getTranslations } from "next-intl/server"
import { Disclosures, describeCopies } from "@/app/(office)/_privacy/disclosures"
import { buttonClass } from "@/components/ui/button"
import { Panel } from "@/components/ui/panel"
import { handOutsAbout } from "@/lib/workflows/privacy/queries/hand-outs"
import type { WholePerson } from "@/lib/workflows/privacy/queries/person"
import { leavesCopy, type PersonInput } from "@/lib/workflows/privacy/schema"
import { ErasePerson } from "./erase-person"

/** 个人信息: who took files with this person in them, a copy for the person, and erasure. */
export async function PersonalData({ person, target }: { person: WholePerson; target: PersonInput }) {
  const t = await getTranslations("privacy")
  const handOuts = await handOutsAbout([person.personId])
  const lines = await describeCopies(handOuts)
  const copies = await describeCopies(handOuts.filter(leavesCopy))
  return (
    <Panel className="mt-4" padded title={t("title")} aside={t("lead")}>
      <h3 id="personal-data" className="m-0 mb-1 font-semibold text-[15px]">
        {t("copies.title")}
      </h3>
      <Disclosures lines={lines} />
      <div className="flex flex-wrap gap-2">
        <a className={buttonClass()} href={`/events/${target.eventId}/people/${target.participationId}/copy`} download>
          {t("copy")}
        </a>
        <ErasePerson target={target} name={person.name} lines={copies} />
      </div>
    </Panel>
  )
}
