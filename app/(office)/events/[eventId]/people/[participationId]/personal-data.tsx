import { getLocale, getTranslations } from "next-intl/server"
import { buttonClass } from "@/components/ui/button"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { auditWords } from "@/lib/core/audit/queries/words"
import { officeZone } from "@/lib/kernel/office-profile"
import { stampOf } from "@/lib/kernel/zoned"
import { handOutsAbout } from "@/lib/workflows/privacy/queries/hand-outs"
import type { WholePerson } from "@/lib/workflows/privacy/queries/person"
import type { PersonInput } from "@/lib/workflows/privacy/schema"
import { ErasePerson } from "./erase-person"

/** 个人信息: who took files with this person in them, a copy for the person, and erasure. */
export async function PersonalData({ person, target }: { person: WholePerson; target: PersonInput }) {
  const [t, locale] = await Promise.all([getTranslations("privacy"), getLocale()])
  const words = auditWords(locale)
  const copies = await handOutsAbout(person.participations.map(({ id }) => id))
  const lines = copies.map(({ id, at, who, action, title }) => ({
    id,
    at: stampOf(at, officeZone()),
    who,
    what: `${words.action(action)} ${title}`,
  }))
  return (
    <Panel className="mt-4" padded title={t("title")} aside={t("lead")}>
      <h3 id="personal-data" className="m-0 mb-1 font-semibold text-[15px]">
        {t("copies.title")}
      </h3>
      {lines.length === 0 ? (
        <p className="mt-0 text-ink-2">{t("copies.empty")}</p>
      ) : (
        <>
          <p className="mt-0 mb-2 text-[14px] text-ink-2">{t("copies.lead")}</p>
          <div className="mb-3">
            <List
              label={t("copies.title")}
              columns={[t("copies.at"), t("copies.who"), t("copies.what")]}
              rows={lines.map(({ id, at, who, what }) => ({ key: id, cells: [at, who, what] }))}
            />
          </div>
        </>
      )}
      <div className="flex flex-wrap gap-2">
        <a className={buttonClass()} href={`/events/${target.eventId}/people/${target.participationId}/copy`} download>
          {t("copy")}
        </a>
        <ErasePerson target={target} name={person.name} lines={lines} />
      </div>
    </Panel>
  )
}
