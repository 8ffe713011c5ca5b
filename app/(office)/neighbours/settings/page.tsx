import { notFound } from "next/navigation"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { type NeighbourDto, neighboursFor } from "@/lib/integration/neighbours/queries/neighbours"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { removeNeighbourAction, saveNeighbourAction } from "../actions"
import { type NeighbourWords, neighbourWords } from "../words"
import { FeedsPart } from "./feeds-part"
import { SharePart } from "./share-part"

export async function generateMetadata() {
  return { title: (await neighbourWords()).t("settings") }
}

const NeighbourFields = ({ t, given }: { t: NeighbourWords["t"]; given?: NeighbourDto }) => (
  <>
    <TextField name="name" label={t("name")} hint={t("nameHint")} required maxLength={60} defaultValue={given?.name} />
    <FieldGroup>
      <TextField name="liaisonName" label={t("liaison")} maxLength={50} defaultValue={given?.liaisonName} />
      <PhoneField name="liaisonPhone" label={t("phone")} maxLength={30} defaultValue={given?.liaisonPhone} />
    </FieldGroup>
  </>
)

export default async function NeighbourSettingsPage() {
  const now = clock.now()
  const neighbours = (await neighboursFor(await requireActor(), now)) ?? notFound()
  const words = await neighbourWords()
  const { t } = words
  return (
    <>
      <PageHead
        title={t("settings")}
        lead={t("settingsLead")}
        actions={
          <>
            <LinkButton href="/neighbours">{t("title")}</LinkButton>
            <FormDialog tone="primary" label={t("add")} submit={t("save")} action={saveNeighbourAction} fixed={{}}>
              <NeighbourFields t={t} />
            </FormDialog>
          </>
        }
      />
      <div className="flex flex-col gap-4">
        {neighbours.length === 0 ? (
          <Panel>
            <EmptyState title={t("none")}>{t("noneBody")}</EmptyState>
          </Panel>
        ) : null}
        {neighbours.map((neighbour) => {
          const { id: neighbourId, name, liaisonName, liaisonPhone } = neighbour
          const dialog = { size: "sm", about: name, fixed: { neighbourId } } as const
          return (
            <Panel
              key={neighbourId}
              title={name}
              aside={liaisonName && `${t("liaison")} ${liaisonName} ${liaisonPhone}`}
              actions={
                <>
                  <FormDialog {...dialog} label={t("change")} submit={t("save")} action={saveNeighbourAction}>
                    <NeighbourFields t={t} given={neighbour} />
                  </FormDialog>
                  <FormDialog
                    {...dialog}
                    label={t("remove")}
                    lead={t("removeLead")}
                    submit={t("remove")}
                    action={removeNeighbourAction}
                  />
                </>
              }
            >
              <div className="grid grid-cols-1 gap-x-8 gap-y-5 p-4 lg:grid-cols-2">
                <SharePart words={words} neighbour={neighbour} />
                <FeedsPart words={words} neighbour={neighbour} now={now} />
              </div>
            </Panel>
          )
        })}
      </div>
    </>
  )
}
