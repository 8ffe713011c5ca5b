"use client"

import { useTranslations } from "next-intl"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { DayField } from "@/components/ui/when-field"
import type { BodyMemberRow, MemberPlace } from "@/lib/core/directory/schema/body"
import { usualEventType } from "@/lib/core/events/rules/assembly"
import { categoryLabel, possibleCategories } from "@/lib/core/people/rules/categories"
import { PersonFields } from "../../_components/person-fields"
import {
  addMembersAction,
  addPersonAction,
  deleteMembershipAction,
  endMemberAction,
  replaceMemberAction,
  updateMemberAction,
} from "../../actions"

function PlaceFields({ place }: { place: Partial<MemberPlace> }) {
  const t = useTranslations("directory")
  const people = useTranslations("people")
  return (
    <>
      <TextField
        name="role"
        label={t("member.role")}
        placeholder={t("member.roleExample")}
        defaultValue={place.role}
        maxLength={50}
      />
      <SelectField name="category" label={people("fields.category")} defaultValue={place.category}>
        {optionsFor(possibleCategories(), (category) => categoryLabel(category, usualEventType(), people))}
      </SelectField>
      <TextField name="delegation" label={people("fields.groupName")} defaultValue={place.delegation} maxLength={50} />
    </>
  )
}

/** Adds people who are in the directory, or one who is not. `fromDay`: the day that is proposed. */
export function AddMembers({ bodyId, fromDay, isStaff }: { bodyId: string; fromDay: string; isStaff: boolean }) {
  const t = useTranslations("directory")
  const from = <DayField name="fromDay" label={t("member.from")} hint={t("member.fromHint")} defaultValue={fromDay} />
  return (
    <>
      <FormDialog
        label={t("member.pick")}
        submit={t("save")}
        done={t("saved")}
        action={addMembersAction}
        fixed={{ bodyId }}
      >
        <PersonPicker name="personIds" label={t("parts.people")} />
        <FieldGroup least={200}>
          <PlaceFields place={{ category: isStaff ? "STAFF" : "DEPUTY" }} />
          {from}
        </FieldGroup>
      </FormDialog>
      <FormDialog
        label={t("person.add")}
        submit={t("save")}
        done={t("saved")}
        action={addPersonAction}
        fixed={{ bodyId }}
      >
        <PersonFields />
        {from}
      </FormDialog>
    </>
  )
}

/** What can be done about one membership. */
export function MemberActions({ member, today }: { member: BodyMemberRow; today: string }) {
  const t = useTranslations("directory")
  const shared = {
    size: "sm",
    tone: "quiet",
    about: member.name,
    done: t("saved"),
    fixed: { memberId: member.id },
  } as const
  return (
    <div className="flex flex-wrap gap-1">
      <FormDialog {...shared} label={t("change")} submit={t("save")} action={updateMemberAction}>
        <FieldGroup least={200}>
          <PlaceFields place={member} />
          <TextField
            name="rank"
            type="number"
            min={1}
            max={9999}
            label={t("member.rank")}
            defaultValue={member.rank ?? ""}
          />
          <DayField name="fromDay" label={t("member.from")} hint={t("member.fromHint")} defaultValue={member.fromDay} />
          <DayField
            name="untilDay"
            label={t("member.until")}
            hint={t("member.untilHint")}
            defaultValue={member.untilDay ?? ""}
          />
        </FieldGroup>
      </FormDialog>
      <FormDialog
        {...shared}
        label={t("member.replace")}
        lead={t("member.replaceLead")}
        submit={t("save")}
        action={replaceMemberAction}
      >
        <DayField name="fromDay" label={t("member.successorFrom")} defaultValue={today} required />
        <PersonPicker single name="personIds" label={t("member.successor")} except={member.personId} />
        <p className="m-0 font-semibold">{t("member.successorNew")}</p>
        <PersonFields under="person." />
      </FormDialog>
      {member.untilDay === null ? (
        <FormDialog
          {...shared}
          label={t("member.end")}
          lead={t("member.endLead")}
          submit={t("save")}
          action={endMemberAction}
        >
          <DayField name="untilDay" label={t("member.until")} min={member.fromDay} defaultValue={today} required />
        </FormDialog>
      ) : null}
      <FormDialog
        {...shared}
        done={undefined}
        label={t("member.remove")}
        lead={t("member.removeLead")}
        submit={t("member.remove")}
        action={deleteMembershipAction}
      />
    </div>
  )
}
