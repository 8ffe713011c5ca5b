import { getTranslations } from "next-intl/server"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { Actor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { workOfLeavers } from "@/lib/workflows/inbox/queries/leavers"

/** For each disabled account, what nobody has taken over yet. */
export async function WorkLeftBehind({ actor }: { actor: Actor }) {
  const t = await getTranslations("accounts.leftWork")
  const left = await workOfLeavers(actor, clock.now(), await currentLocale())
  return left.map(({ userId, name, lines }) => (
    <Panel key={userId} className="mb-4" title={t("title", { name })} aside={t("lead")}>
      <List
        label={t("title", { name })}
        columns={[t("kind"), t("what")]}
        rows={lines.map(({ id, kind, title, href }) => ({
          key: id,
          cells: [
            kind,
            <Link key="what" href={href} className="text-blue">
              {title}
            </Link>,
          ],
        }))}
      />
    </Panel>
  ))
}
