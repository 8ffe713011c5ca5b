import { getTranslations } from "next-intl/server"
import { List } from "@/components/ui/list/list"
import { Callout, Panel } from "@/components/ui/panel"
import { sharingPreview } from "@/lib/core/directory/queries/sharing"
import { officeShares } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { SharingForm } from "./sharing-form"

/** What the office shares; in an upgraded installation, what sharing would open and to whom. */
export async function SharingPanel({ actor }: { actor: Actor }) {
  const t = await getTranslations("directory.sharing")
  const preview = (await officeShares()) ? null : await sharingPreview(actor)
  return (
    <div className="grid max-w-4xl gap-4">
      <Callout tone={preview ? "amber" : "pine"} title={t(preview ? "isOff" : "isOn")}>
        <p className="m-0">{t("opens")}</p>
        <p className="m-0">{t("staysClosed")}</p>
      </Callout>
      {preview ? (
        <>
          <Panel title={t("colleagues")} aside={t("counts", { ...preview.counts, people: preview.people })}>
            <List
              label={t("colleagues")}
              empty={t("noColleagues")}
              columns={[t("account"), t("seesNow"), t("wouldSee")]}
              rows={preview.colleagues.map(({ id, name, people }) => ({
                key: id,
                cells: [name, people, Math.max(people, preview.people)],
              }))}
            />
          </Panel>
          <SharingForm bodies={preview.bodies} events={preview.events} />
        </>
      ) : null}
    </div>
  )
}
