import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { PlannedBody } from "@/lib/workflows/year/rules/propose"
import type { YearWords } from "@/lib/workflows/year/rules/words"
import { MONTHS_APART } from "@/lib/workflows/year/schema"
import { saveRhythmAction } from "../actions"

/** How often each body meets. A congress has its yearly session. */
export function RhythmPanel({ bodies, words: { t } }: { bodies: readonly PlannedBody[]; words: YearWords }) {
  const rows = bodies
    .filter(({ kind }) => kind !== "congress")
    .map(({ id: bodyId, name, rhythm }) => ({
      key: bodyId,
      cells: [
        name,
        [
          t("rhythm.every", { months: rhythm.everyMonths }),
          rhythm.everyMonths > 0 && t("rhythm.from", { month: rhythm.firstMonth, date: rhythm.date }),
        ]
          .filter(Boolean)
          .join(" · "),
        <FormDialog
          key="change"
          size="sm"
          label={t("change")}
          about={name}
          submit={t("save")}
          action={saveRhythmAction}
          fixed={{ bodyId }}
        >
          <FieldGroup least={200}>
            <SelectField name="everyMonths" label={t("rhythm.often")} defaultValue={rhythm.everyMonths}>
              {namedOptions(
                MONTHS_APART.map((months) => ({ id: String(months), name: t("rhythm.every", { months }) })),
              )}
            </SelectField>
            <TextField
              name="firstMonth"
              type="number"
              label={t("rhythm.firstMonth")}
              defaultValue={rhythm.firstMonth}
              min={1}
              max={12}
              required
            />
            <TextField
              name="date"
              type="number"
              label={t("rhythm.date")}
              defaultValue={rhythm.date}
              min={1}
              max={28}
              required
            />
            <TextField
              name="noticeDays"
              type="number"
              label={t("noticeDays")}
              defaultValue={rhythm.noticeDays}
              min={0}
              max={90}
              required
            />
          </FieldGroup>
        </FormDialog>,
      ],
    }))
  return (
    <Panel title={t("rhythm.title")} aside={t("rhythm.aside")}>
      <List
        label={t("rhythm.title")}
        columns={[t("body"), t("rhythm.often"), { title: t("change"), actions: true }]}
        rows={rows}
        empty={t("rhythm.none")}
      />
    </Panel>
  )
}
