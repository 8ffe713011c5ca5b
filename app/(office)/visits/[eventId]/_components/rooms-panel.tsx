import { useLocale, useTranslations } from "next-intl"
import { useYuan, YuanField } from "@/app/(office)/events/[eventId]/costs/_components/money"
import { Picker } from "@/components/core/directory/picker"
import { FormDialog } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { searchablePeople } from "@/lib/core/people/queries/search-keys"
import { dayAfter } from "@/lib/kernel/when/days"
import { type Lodged, nightCount } from "@/lib/logistics/lodging/rules/nights"
import { MOST_BEDS } from "@/lib/logistics/lodging/schema"
import type { VisitPageData } from "@/lib/logistics/visits/queries/visit"
import { daysText } from "@/lib/logistics/visits/rules/words"
import { removeVisitRoomAction, saveVisitRoomAction } from "../../actions"
import { Proposals } from "./fields"

/** A new stay begins as a copy of the last one, in another room with two beds. */
function RoomDialog({
  pageData: { event, visit, choices },
  stay,
  about,
}: {
  pageData: VisitPageData
  stay?: Lodged
  about?: string
}) {
  const t = useTranslations("visits")
  const without = visit.visitors.filter(({ id }) => !visit.stays.some(({ participationId }) => participationId === id))
  if (!stay && without.length === 0) return null
  const like = stay ?? visit.stays.at(-1)
  const leavesOn = event.endsOn > event.startsOn ? event.endsOn : dayAfter(event.endsOn, 1)
  return (
    <FormDialog
      label={t(stay ? "change" : "rooms.add")}
      about={about}
      tone={stay ? "quiet" : "plain"}
      size="sm"
      action={saveVisitRoomAction}
      fixed={stay ? { eventId: event.id, participationId: stay.participationId } : { eventId: event.id }}
      submit={t("save")}
    >
      {stay ? null : (
        <Picker
          name="participationId"
          label={t("people.name")}
          required
          from={searchablePeople(without)}
          given={[without[0]?.id]}
        />
      )}
      <FieldGroup least={200}>
        <TextField
          name="hotel"
          label={t("rooms.hotel")}
          list="hotels"
          maxLength={60}
          defaultValue={like?.hotel.name}
          required
        />
        <TextField name="room" label={t("rooms.room")} maxLength={20} defaultValue={stay?.room.number} required />
        <TextField
          name="beds"
          type="number"
          min={1}
          max={MOST_BEDS}
          label={t("rooms.beds")}
          hint={t("rooms.bedsHint")}
          defaultValue={stay?.room.beds ?? 2}
          required
        />
        <YuanField name="price" label={t("rooms.price")} fen={like?.room.priceFen} required />
        <DayField
          name="arrivesOn"
          label={t("rooms.arrivesOn")}
          defaultValue={like?.arrivesOn ?? event.startsOn}
          required
        />
        <DayField name="leavesOn" label={t("rooms.leavesOn")} defaultValue={like?.leavesOn ?? leavesOn} required />
      </FieldGroup>
      <Proposals id="hotels" names={choices.hotelNames} />
    </FormDialog>
  )
}

export function RoomsPanel({ pageData }: { pageData: VisitPageData }) {
  const t = useTranslations("visits")
  const locale = useLocale()
  const yuan = useYuan()
  const { event, visit, mayEdit } = pageData
  const rows = [...visit.visitors, ...visit.hosts].flatMap(({ id, name }) => {
    const stay = visit.stays.findLast(({ participationId }) => participationId === id)
    if (!stay) return []
    const about = t("rooms.of", { name })
    const dialogs = (
      <span key="dialogs" className="inline-flex gap-1">
        <RoomDialog pageData={pageData} stay={stay} about={about} />
        <FormDialog
          label={t("rooms.remove")}
          about={about}
          size="sm"
          tone="quiet"
          action={removeVisitRoomAction}
          fixed={{ eventId: event.id, participationId: id }}
          submit={t("rooms.remove")}
        />
      </span>
    )
    const days = daysText({ startsOn: stay.arrivesOn, endsOn: stay.leavesOn }, locale)
    const nights = t("rooms.nights", { days, count: nightCount(stay) })
    return {
      key: id,
      values: [undefined, undefined, stay.arrivesOn, stay.room.priceFen],
      cells: [
        name,
        `${stay.hotel.name} ${stay.room.number}`,
        nights,
        yuan(stay.room.priceFen),
        mayEdit ? dialogs : null,
      ],
    }
  })
  const title = t(`rooms.titles.${visit.kind}`)
  const columns = [
    t("people.name"),
    t("rooms.room"),
    t("days"),
    t("rooms.price"),
    ...(mayEdit ? [{ title: t("actions"), actions: true }] : []),
  ]
  return (
    <Panel title={title} actions={mayEdit ? <RoomDialog pageData={pageData} /> : null}>
      <List label={title} columns={columns} rows={rows} empty={t("rooms.none")} />
    </Panel>
  )
}
