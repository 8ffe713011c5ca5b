import { PersonPicker } from "@/components/core/directory/person-picker"
import { CopyField } from "@/components/core/feeds/copy-field"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { buttonClass } from "@/components/ui/button"
import type { NeighbourDto } from "@/lib/integration/neighbours/queries/neighbours"
import { listed } from "@/lib/kernel/listed"
import { baseUrl } from "@/lib/platform/base-url"
import { setShareLinkAction, shareBusyTimesAction } from "../actions"
import type { NeighbourWords } from "../words"

/** What a neighbour reads of us. */
export function SharePart({
  words: { t, locale, moment },
  neighbour,
}: {
  words: NeighbourWords
  neighbour: NeighbourDto
}) {
  const { id: neighbourId, name, shared, hasLink, path, readAt } = neighbour
  const small = { size: "sm", about: name } as const
  const names = shared.map((person) => person.name)
  return (
    <div className="flex min-w-0 flex-col gap-2">
      <h3 className="m-0 font-semibold text-[15px]">{t("share.title")}</h3>
      <p className="m-0 break-words">{names.length > 0 ? listed(names, locale) : t("share.nobody")}</p>
      <div className="flex flex-wrap gap-2">
        <FormDialog
          {...small}
          label={t("share.choose")}
          lead={t("share.lead")}
          submit={t("save")}
          action={shareBusyTimesAction}
          fixed={{ neighbourId }}
        >
          <PersonPicker name="personIds" label={t("share.people")} given={shared} />
        </FormDialog>
        {hasLink ? (
          <FormDialog
            {...small}
            label={t("share.endLink")}
            lead={t("share.endLead")}
            submit={t("share.endLink")}
            action={setShareLinkAction}
            fixed={{ neighbourId, open: false }}
          />
        ) : (
          <ActionButton
            {...small}
            label={t("share.makeLink")}
            action={setShareLinkAction}
            input={{ neighbourId, open: true }}
          />
        )}
        <a
          href={`/neighbours/settings/file?neighbour=${neighbourId}`}
          aria-label={`${t("share.file")} · ${name}`}
          className={buttonClass("plain", "sm")}
        >
          {t("share.file")}
        </a>
      </div>
      {path ? (
        <div className="flex">
          <CopyField label={t("share.link")} value={baseUrl() + path} about={name} />
        </div>
      ) : null}
      {hasLink ? (
        <p className="m-0 text-[14px] text-ink-2">
          {path ? "" : `${t("share.cannotShow")} `}
          {readAt ? t("share.readAt", { time: moment(readAt) }) : t("share.unread")}
        </p>
      ) : null}
    </div>
  )
}
