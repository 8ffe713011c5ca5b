import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { TellingButton } from "@/components/core/notices/telling"
import { Button, LinkButton } from "@/components/ui/button"
import { CheckField } from "@/components/ui/field"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { CurrentPreview, PreviewForm, PreviewScope } from "@/components/ui/preview-scope"
import { listed } from "@/lib/kernel/listed"
import { toldOfRiders } from "@/lib/logistics/buses/queries/arrangements"
import { busesFor } from "@/lib/logistics/buses/queries/page-data"
import { proposedLoad, proposeRiders, splitParties } from "@/lib/logistics/buses/rules/propose"
import { lackingBus } from "@/lib/logistics/buses/rules/shuttles"
import { partiesText, partyNames } from "@/lib/logistics/buses/rules/words"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { adoptRidersAction } from "../actions"

export async function generateMetadata() {
  return { title: (await getTranslations("buses"))("propose.title") }
}

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<Record<string, unknown>> }

export default async function ProposeRidersPage({ params, searchParams }: Props) {
  const [actor, { eventId }, asked] = await Promise.all([requireActor(), params, searchParams])
  const [t, people, locale] = await Promise.all([getTranslations("buses"), getTranslations("people"), getLocale()])
  const pageData = await busesFor(actor, eventId, clock.now())
  if (!pageData?.mayPlan) notFound()
  const { context, nameOf } = pageData
  const wish = { anew: asked.anew === "on", lodgedOnly: asked.lodgedOnly === "on" }
  const proposal = proposeRiders(pageData, context, wish, pageData.now)
  const { put, drop, shuttles, seen } = proposal
  const toldCount = await toldOfRiders(pageData.event, { put, drop }, clock.now())
  const back = `/events/${eventId}/buses`
  const unplaced = lackingBus(shuttles)
  const guests = unplaced.filter((id) => context.hotels.has(id)).length
  const parties = partyNames(context.participants, people)
  const split = splitParties(shuttles, context).map((key) => parties.get(key) ?? "")
  const rows = pageData.buses.map(({ id, name, seats, leaderId }) => {
    const { riders, added } = proposedLoad(proposal, id)
    return {
      key: id,
      cells: [
        name,
        t("taken", { taken: riders.length, seats }),
        added,
        partiesText(
          riders.filter((rider) => rider !== leaderId),
          context.participants,
          people,
          locale,
        ),
      ],
    }
  })
  const count = (onBus: boolean): number =>
    new Set(put.filter(({ busId }) => (busId !== null) === onBus).map((seat) => seat.participationId)).size
  return (
    <>
      <PageHead
        title={t("propose.title")}
        lead={t("propose.lead")}
        actions={<LinkButton href={back}>{t("propose.back")}</LinkButton>}
      />
      <div className="flex flex-col gap-4">
        <PreviewScope>
          <PreviewForm className="flex flex-wrap items-center gap-x-5 gap-y-2">
            <CheckField name="anew" label={t("propose.anew")} defaultChecked={wish.anew} />
            {pageData.hotels.size > 0 ? (
              <CheckField name="lodgedOnly" label={t("propose.lodgedOnly")} defaultChecked={wish.lodgedOnly} />
            ) : null}
            <Button type="submit">{t("propose.again")}</Button>
          </PreviewForm>
          <CurrentPreview button={t("propose.again")}>
            {unplaced.length > 0 ? (
              <Callout tone="seal" title={t("propose.unplaced", { count: unplaced.length })}>
                {listed(unplaced.map(nameOf), locale)}
                {context.hotels.size > 0 ? (
                  <p className="m-0 mt-1">{t("propose.guestsAmong", { count: guests })}</p>
                ) : null}
              </Callout>
            ) : null}
            {split.length > 0 ? (
              <Callout tone="amber" title={t("propose.split", { names: listed(split, locale) })} />
            ) : null}
            {toldCount > 0 ? <Callout tone="pine" title={t("propose.tells", { count: toldCount })} /> : null}
            <Panel
              title={t("propose.proposal")}
              aside={t("propose.summary", { riders: count(true), ownWay: count(false) })}
              actions={
                put.length + drop.length > 0 && (
                  <TellingButton
                    tone="primary"
                    label={t("propose.adopt")}
                    done={t("propose.adopted")}
                    action={adoptRidersAction}
                    input={{ ...wish, eventId, seen }}
                    goTo={back}
                  />
                )
              }
            >
              <List
                fixed
                label={t("propose.proposal")}
                empty={t("noBuses")}
                columns={[t("bus"), t("seats"), t("propose.added"), t("riders")]}
                rows={rows}
              />
            </Panel>
          </CurrentPreview>
        </PreviewScope>
      </div>
    </>
  )
}
