import { useTranslations } from "next-intl"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { TextAreaField } from "@/components/ui/field"
import { List } from "@/components/ui/list/list"
import type { WishLine } from "@/lib/veterans/schema/round"
import { deleteVeteranWishAction, finishVeteranWishAction } from "../actions"
import { Aside, VeteranLink } from "./parts"
import { WishDialog } from "./wish-dialog"

function WishActions({ wish, today }: { wish: WishLine; today: string }) {
  const t = useTranslations("veterans")
  const { id: wishId, text: about } = wish
  if (wish.done)
    return (
      <ActionButton
        size="sm"
        label={t("wish.reopen")}
        about={about}
        action={finishVeteranWishAction}
        input={{ wishId, done: false }}
      />
    )
  return (
    <div className="flex flex-wrap gap-1">
      <FormDialog
        size="sm"
        label={t("wish.finish")}
        about={about}
        submit={t("wish.finish")}
        action={finishVeteranWishAction}
        fixed={{ wishId, done: true }}
      >
        <TextAreaField name="result" label={t("wish.result")} maxLength={2000} required />
      </FormDialog>
      <WishDialog wish={wish} veteran={wish} dueDay={wish.dueDay || today} />
      <FormDialog
        size="sm"
        tone="quiet"
        label={t("delete")}
        about={about}
        lead={t("wish.deleteLead")}
        submit={t("delete")}
        action={deleteVeteranWishAction}
        fixed={{ wishId }}
      />
    </div>
  )
}

/** What veterans have asked for, each with the state of its task. */
export function WishTable({
  wishes,
  today,
  page,
  exportTo,
}: {
  wishes: readonly WishLine[]
  today: string
  page?: number
  exportTo?: string
}) {
  const t = useTranslations("veterans")
  const rows = wishes.map((wish) => {
    const isLate = !wish.done && wish.dueDay < today
    return {
      key: wish.id,
      cells: [
        <div key="name">
          <VeteranLink personId={wish.personId}>{wish.name}</VeteranLink>
          <Aside>{wish.diedOn && t("roll.diedOn", { day: wish.diedOn })}</Aside>
        </div>,
        <div key="text">
          {wish.text}
          <Aside>{wish.done ? wish.result : wish.roundTitle}</Aside>
        </div>,
        wish.owner?.name ?? t("team.nobody"),
        wish.dueDay,
        <Badge key="state" mark tone={wish.done ? "pine" : isLate ? "seal" : "neutral"}>
          {t(wish.done ? "wish.isDone" : isLate ? "wish.isLate" : "wish.isOpen")}
        </Badge>,
        <WishActions key="actions" wish={wish} today={today} />,
      ],
    }
  })
  const columns = [
    t("fields.name"),
    t("wish.text"),
    t("wish.owner"),
    t("wish.due"),
    t("stop.state"),
    { title: t("actions"), actions: true },
  ]
  return (
    <List
      opensAt={{ page }}
      exportTo={exportTo}
      alwaysTools={exportTo !== undefined}
      label={t("parts.wishes")}
      columns={columns}
      rows={rows}
      empty={t("wish.none")}
    />
  )
}
