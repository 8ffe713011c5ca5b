import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { FactList } from "@/components/ui/fact-list"
import { CheckField, TextField } from "@/components/ui/field"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { recordLookAtPhone } from "@/lib/core/directory/store/people"
import { listed } from "@/lib/kernel/listed"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { veteranPage } from "@/lib/veterans/queries/pages"
import { transportWords, whenWords } from "@/lib/veterans/rules/day-words"
import { isOnRoll, transportNeedsOf } from "@/lib/veterans/rules/roll"
import { goneWords, stateWords } from "@/lib/veterans/rules/words"
import { TEXT_FIELDS, TEXT_LIMITS } from "@/lib/veterans/schema/veteran"
import { NameLink } from "../../../directory/_components/frame"
import { StepButtons } from "../../../history/step-buttons"
import { VeteranDialog } from "../../_components/veteran-dialog"
import { WishDialog } from "../../_components/wish-dialog"
import { WishTable } from "../../_components/wish-table"
import { recordDeathAction, setOnRollAction, takeBackDeathAction } from "../../actions"
import { DeleteVeteranDialog, HealthRemarks } from "./dialogs"

export async function generateMetadata() {
  return { title: (await getTranslations("veterans"))("title") }
}

type Shown = NonNullable<Awaited<ReturnType<typeof veteranPage>>>

async function DeathDialog({
  shown: {
    veteran,
    today,
    listed: { spouse },
    household,
  },
}: {
  shown: Shown
}) {
  const t = await getTranslations("veterans")
  const locale = await getLocale()
  const { personId, name, diedOn } = veteran
  return (
    <FormDialog
      label={t(diedOn ? "death.change" : "death.enter")}
      about={name}
      lead={t("death.lead")}
      submit={t("save")}
      done={t("saved")}
      action={recordDeathAction}
      fixed={{ personId, asked: household.map(({ id }) => id) }}
    >
      <DayField name="day" label={t("fields.died")} defaultValue={diedOn ?? today} required />
      {veteran.standing === "veteran" ? (
        <>
          <TextField
            name="spouseName"
            label={t("death.spouseName")}
            hint={t("death.spouseHint")}
            defaultValue={diedOn ? "" : spouse}
            maxLength={TEXT_LIMITS.spouse}
          />
          <PhoneField name="spousePhone" label={t("death.spousePhone")} maxLength={40} />
        </>
      ) : null}
      {household.length > 0 ? (
        <fieldset className="m-0 grid border-0 p-0">
          <legend className="p-0 font-semibold text-sm">{t("death.household")}</legend>
          <p className="m-0 mb-1 text-ink-2 text-sm">{t("death.householdHint")}</p>
          {household.map(({ id, name: who, title, day, minute, goesAhead }) => (
            <CheckField
              key={id}
              name="goAhead[]"
              value={id}
              defaultChecked={goesAhead}
              label={t("death.goesAhead", { name: who, title, when: whenWords(day, minute, locale) })}
            />
          ))}
        </fieldset>
      ) : null}
    </FormDialog>
  )
}

async function HealthPanel({ shown: { veteran, health, zone } }: { shown: Shown }) {
  const t = await getTranslations("veterans")
  const locale = await getLocale()
  return (
    <Panel padded title={t("fields.health")}>
      <p className="m-0 mb-3 text-ink-2 text-sm">
        {health.readers.length > 0
          ? t("health.seenBy", { names: listed(health.readers, locale) })
          : t("health.seenByNobody")}
      </p>
      {health.mayRead ? <HealthRemarks personId={veteran.personId} /> : null}
      {health.looks.length > 0 ? <h3 className="m-0 mt-3 font-semibold text-sm">{t("health.looks")}</h3> : null}
      {health.looks.map(({ id, at, actorName }) => (
        <p key={id} className="m-0 text-ink-2 text-sm">{`${momentLabel(at, zone, locale)} ${actorName}`}</p>
      ))}
    </Panel>
  )
}

export default async function VeteranPage({ params }: { params: Promise<{ personId: string }> }) {
  const actor = await requireActor()
  const { personId } = await params
  const shown = (await veteranPage(actor, personId, clock.now())) ?? notFound()
  const { veteran, today } = shown
  if (shown.masksPhones && veteran.phone) await recordLookAtPhone(actor, personId, veteran.name, clock.now())
  const t = await getTranslations("veterans")
  const isPresent = isOnRoll(veteran, today)
  const facts = [
    ...(["phone", "post", "bornOn", ...TEXT_FIELDS] as const).map(
      (field) => [t(`fields.${field}`), shown.listed[field] || "—"] as const,
    ),
    [t("fields.retirement"), veteran.retirement ? t(`retirements.${veteran.retirement}`) : "—"] as const,
    ...veteran.keptColumns.map(({ heading, text }) => [heading, text] as const),
  ]
  const stops = shown.stops.map(({ round, day, result, note }) => ({
    key: round.id,
    cells: [
      <NameLink key="round" href={`/veterans/rounds/${round.id}`}>
        {round.title}
      </NameLink>,
      day,
      result === "" ? "" : result === "notMet" ? t("why.notMet") : stateWords(round, result, t),
      note,
    ],
  }))
  const wayBack = veteran.diedOn ? (
    <FormDialog
      label={t("death.takeBack")}
      lead={t("death.takeBackLead")}
      submit={t("death.takeBack")}
      action={takeBackDeathAction}
      fixed={{ personId }}
    />
  ) : (
    <ActionButton label={t("roll.putBack")} action={setOnRollAction} input={{ personId, onRoll: true }} />
  )
  const actions = (
    <>
      <StepButtons area="veterans" />
      <LinkButton href="/veterans">{t("roll.back")}</LinkButton>
      <DeathDialog shown={shown} />
      <VeteranDialog veteran={veteran} places={shown.places} />
    </>
  )
  return (
    <>
      <PageHead title={veteran.name} lead={t(`standings.${veteran.standing}`)} actions={actions} />
      <div className="flex flex-col gap-4">
        {isPresent ? null : (
          <Callout tone="amber" title={goneWords(veteran, today, t)} action={wayBack}>
            {t(veteran.diedOn ? "death.effect" : "roll.leftEffect")}
          </Callout>
        )}
        <div className="grid items-start gap-4 lg:grid-cols-2">
          <Panel padded title={t("roll.details")}>
            <FactList
              rows={[
                ...facts,
                [
                  t("ride.title"),
                  [
                    t(veteran.ownWay ? "ride.ownWay" : "ride.fetched"),
                    ...transportWords(transportNeedsOf(veteran), t),
                  ].join(" · "),
                ],
              ]}
            />
          </Panel>
          <HealthPanel shown={shown} />
        </div>
        <Panel
          title={t("parts.wishes")}
          actions={<WishDialog veteran={{ personId, name: veteran.name }} dueDay={shown.wishDue} />}
        >
          <WishTable wishes={shown.wishes} today={today} />
        </Panel>
        <Panel title={t("parts.rounds")}>
          <List
            label={t("parts.rounds")}
            columns={[t("round.name"), t("stop.day"), t("stop.result"), t("stop.note")]}
            rows={stops}
            empty={t("round.none")}
          />
        </Panel>
        <div className="flex flex-wrap gap-2">
          {veteran.memberId ? (
            <LinkButton href={`/directory/people/${personId}`}>{t("roll.inDirectory")}</LinkButton>
          ) : null}
          {isPresent ? (
            <FormDialog
              label={t("roll.takeOff")}
              lead={t("roll.takeOffLead")}
              submit={t("roll.takeOff")}
              action={setOnRollAction}
              fixed={{ personId, onRoll: false }}
            />
          ) : null}
          {veteran.diedOn ? null : <DeleteVeteranDialog personId={personId} />}
        </div>
      </div>
    </>
  )
}
