import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { bodiesOf } from "@/lib/core/directory/queries/bodies"
import { keeperChoices } from "@/lib/core/directory/queries/body-pages"
import type { Actor } from "@/lib/kernel/actor"
import { rollExists } from "@/lib/veterans/queries/roll"
import { setUpRollAction } from "../actions"

/** Chooses the body that is the roll. `current`: the one that is so far. */
export async function SetUpRoll({ actor, current }: { actor: Actor; current?: string }) {
  const t = await getTranslations("veterans")
  const bodies = (await bodiesOf(actor)).filter(({ kind }) => kind === "list")
  const keepers = await keeperChoices(actor, null)
  const likely = bodies.find(({ name }) => /老干部|离退休|veteran/i.test(name))
  return (
    <FormDialog
      tone={current ? "quiet" : "primary"}
      size={current ? "sm" : "md"}
      label={t(current ? "setUp.change" : "setUp.title")}
      lead={t("setUp.lead")}
      submit={t("save")}
      action={setUpRollAction}
      fixed={{}}
    >
      <SelectField name="bodyId" label={t("setUp.body")} defaultValue={current ?? likely?.id ?? ""}>
        <option value="">{t("setUp.newBody")}</option>
        {namedOptions(bodies)}
      </SelectField>
      {keepers.length > 0 ? (
        <FieldGroup legend={t("setUp.keepers")}>
          {keepers.map(({ id, name, ticked }) => (
            <CheckField key={id} name="keeperIds[]" value={id} label={name} defaultChecked={ticked} />
          ))}
        </FieldGroup>
      ) : null}
    </FormDialog>
  )
}

/** The page of somebody who keeps no roll: because there is none yet, or because it is kept by others. */
export async function NoRoll({ actor }: { actor: Actor }) {
  const t = await getTranslations("veterans")
  const exists = await rollExists()
  const maySetUp = !exists && mayRunDirectory(actor)
  return (
    <>
      <PageHead title={t("title")} />
      <Panel>
        <EmptyState
          title={t(exists ? "setUp.notKeeper" : "setUp.none")}
          action={maySetUp ? <SetUpRoll actor={actor} /> : null}
        >
          {t(exists ? "setUp.notKeeperBody" : maySetUp ? "setUp.noneBody" : "setUp.askOrganiser")}
        </EmptyState>
      </Panel>
    </>
  )
}
