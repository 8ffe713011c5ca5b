import { notFound } from "next/navigation"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { ActionForm } from "@/components/ui/action-form"
import { FactList } from "@/components/ui/fact-list"
import { CheckField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { mayKeepNeighbours } from "@/lib/integration/neighbours/policy"
import { jointHeadFor, liaisonsOf } from "@/lib/integration/neighbours/queries/joint"
import { neighbourChoices } from "@/lib/integration/neighbours/queries/neighbours"
import { requestsFor } from "@/lib/integration/neighbours/queries/requests"
import { toMinutes } from "@/lib/kernel/interval"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { saveJointMeetingAction } from "../../actions"
import { NoNeighbours } from "../../no-neighbours"
import { NewRequest } from "../../request-form"
import { RequestList } from "../../request-list"
import { type NeighbourWords, neighbourWords } from "../../words"

export async function generateMetadata() {
  return { title: (await neighbourWords()).t("joint.title") }
}

type LiaisonProps = { t: NeighbourWords["t"]; prefix: string; given: { name: string; phone: string } }

const LiaisonFields = ({ t, prefix, given }: LiaisonProps) => (
  <FieldGroup>
    <TextField name={`${prefix}liaisonName`} label={t("liaison")} maxLength={50} defaultValue={given.name} />
    <PhoneField name={`${prefix}liaisonPhone`} label={t("phone")} maxLength={30} defaultValue={given.phone} />
  </FieldGroup>
)

const UNIT = "m-0 min-w-0 border-0 p-0"

export default async function JointMeetingPage({ params }: { params: Promise<{ meetingId: string }> }) {
  const [actor, { meetingId }, words] = await Promise.all([requireActor(), params, neighbourWords()])
  const neighbours = (await neighbourChoices(actor)) ?? notFound()
  const head = (await jointHeadFor(actor, meetingId)) ?? notFound()
  const [liaisons, requests] = await Promise.all([liaisonsOf(meetingId), requestsFor(actor, { meetingId })])
  const { t, when } = words
  const now = clock.now()
  const liaisonOf = (id: string | null) => liaisons.find(({ neighbourId }) => neighbourId === id)
  const takingPartFirst = [...neighbours].sort((a, b) => Number(!liaisonOf(a.id)) - Number(!liaisonOf(b.id)))
  const mayAsk = head.mayPlan && neighbours.length > 0 && head.time !== null && head.time.to > toMinutes(now)
  return (
    <>
      <Link href={`/meetings/${meetingId}`} className="mb-1 inline-block py-0.5 text-blue text-sm">
        {head.title}
      </Link>
      <PageHead
        title={t("joint.title")}
        lead={head.time ? when(head.time) : t("states.calledOff")}
        actions={mayAsk ? <NewRequest words={words} neighbours={takingPartFirst} meeting={head} /> : null}
      />
      {neighbours.length === 0 ? (
        <NoNeighbours t={t} mayKeep={mayKeepNeighbours(actor)} />
      ) : (
        <div className="grid grid-cols-1 items-start gap-4 xl:grid-cols-2">
          <Panel padded title={t("joint.units")} aside={t("joint.unitsHint")}>
            {head.mayPlan ? (
              <ActionForm action={saveJointMeetingAction} fixed={{ meetingId }} submit={t("save")} done={t("saved")}>
                <fieldset className={UNIT}>
                  <legend className="mb-1 p-0 font-semibold">{t("joint.ours")}</legend>
                  <LiaisonFields t={t} prefix="" given={liaisonOf(null) ?? head.contact} />
                </fieldset>
                {neighbours.map(({ id, name, liaisonName, liaisonPhone }, at) => (
                  <fieldset key={id} className={UNIT}>
                    <legend className="mb-1 p-0 font-semibold">
                      <CheckField
                        name={`units.${at}.joins`}
                        label={name}
                        defaultChecked={liaisonOf(id) !== undefined}
                      />
                    </legend>
                    <input type="hidden" name={`units.${at}.neighbourId`} value={id} />
                    <LiaisonFields
                      t={t}
                      prefix={`units.${at}.`}
                      given={liaisonOf(id) ?? { name: liaisonName, phone: liaisonPhone }}
                    />
                  </fieldset>
                ))}
              </ActionForm>
            ) : liaisons.length === 0 ? (
              t("joint.none")
            ) : (
              <FactList rows={liaisons.map(({ unit, name, phone }) => [unit || t("joint.ours"), `${name} ${phone}`])} />
            )}
          </Panel>
          <Panel title={t("request.title")}>
            <RequestList words={words} now={now} requests={requests} editPath={head.editPath} />
          </Panel>
        </div>
      )}
    </>
  )
}
