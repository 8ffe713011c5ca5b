import { notFound } from "next/navigation"
import type { Translator } from "next-intl"
import { CopyField } from "@/components/core/feeds/copy-field"
import { FormDialog } from "@/components/ui/action-form"
import { buttonClass } from "@/components/ui/button"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { namedOptions } from "@/components/ui/field-group"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { type ScreenDto, screensFor } from "@/lib/integration/screens/queries/screens"
import { requireActor } from "@/lib/platform/auth"
import { baseUrl } from "@/lib/platform/base-url"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { removeScreenAction, saveScreenAction } from "./actions"

export async function generateMetadata() {
  return { title: wordsFor(await currentLocale(), "screens")("title") }
}

/** `places`: the venues for a lobby, and the rooms for name cards. */
type Props = { t: Translator<"screens">; kind: "lobby" | "cards"; places: readonly { id: string; name: string }[] }

function ScreenFields({ t, kind, places, given }: Props & { given?: ScreenDto }) {
  const name = given?.name ?? t(`${kind}.usualName`)
  return (
    <>
      <TextField name="name" label={t(`${kind}.name`)} required maxLength={60} defaultValue={name} />
      {kind === "cards" ? (
        <SelectField name="roomId" label={t("room")} required defaultValue={given?.roomId ?? undefined}>
          {namedOptions(places)}
        </SelectField>
      ) : (
        <>
          <SelectField name="venueId" label={t("venue")} defaultValue={given?.venueId ?? ""}>
            <option value="">{t("allVenues")}</option>
            {namedOptions(places)}
          </SelectField>
          <CheckField name="withBookings" label={t("withBookings")} defaultChecked={given?.withBookings} />
        </>
      )}
    </>
  )
}

function ScreenLine({ screen, ...form }: Props & { screen: ScreenDto }) {
  const { t, places } = form
  const { id: screenId, name, path } = screen
  const place = places.find(({ id }) => id === (screen.roomId ?? screen.venueId))?.name ?? t("allVenues")
  const about = `${name} · ${place}`
  const dialog = { size: "sm", about, fixed: { screenId } } as const
  return (
    <li className="flex flex-wrap items-end gap-2 border-line border-t px-4 py-3">
      {path ? (
        <>
          <CopyField label={about} value={baseUrl() + path} about={about} />
          <a
            href={path}
            target="_blank"
            rel="noopener"
            aria-label={`${t("open")} · ${about}`}
            className={buttonClass("plain", "sm")}
          >
            {t("open")}
          </a>
        </>
      ) : (
        <p className="m-0 flex-1">
          {about} · {t("cannotShow")}
        </p>
      )}
      <FormDialog {...dialog} label={t("change")} submit={t("save")} action={saveScreenAction}>
        <ScreenFields {...form} given={screen} />
      </FormDialog>
      <FormDialog
        {...dialog}
        label={t("remove")}
        lead={t("removeLead")}
        submit={t("remove")}
        action={removeScreenAction}
      />
    </li>
  )
}

export default async function ScreensPage() {
  const { screens, venues } = (await screensFor(await requireActor())) ?? notFound()
  const t = wordsFor(await currentLocale(), "screens")
  const rooms = venues.flatMap((venue) =>
    venue.rooms.map(({ id, name }) => ({ id, name: roomTitle({ venueName: venue.name, name }) })),
  )
  return (
    <>
      <PageHead title={t("title")} lead={t("lead")} />
      <div className="flex max-w-5xl flex-col gap-4">
        {(["lobby", "cards"] as const).map((kind) => {
          const form = { t, kind, places: kind === "lobby" ? venues : rooms }
          const own = screens.filter(({ roomId }) => (roomId === null) === (kind === "lobby"))
          const mayAdd = kind === "lobby" || rooms.length > 0
          return (
            <Panel
              key={kind}
              title={t(`${kind}.title`)}
              actions={
                mayAdd ? (
                  <FormDialog
                    size="sm"
                    label={t(`${kind}.add`)}
                    submit={t("save")}
                    action={saveScreenAction}
                    fixed={{}}
                  >
                    <ScreenFields {...form} />
                  </FormDialog>
                ) : null
              }
            >
              <p className="m-0 px-4 py-3 text-[14px] text-ink-2">{t(`${kind}.about`)}</p>
              {mayAdd ? null : <EmptyState title={t("noRooms")} />}
              <ul className="m-0 list-none p-0">
                {own.map((screen) => (
                  <ScreenLine key={screen.id} {...form} screen={screen} />
                ))}
              </ul>
            </Panel>
          )
        })}
      </div>
    </>
  )
}
