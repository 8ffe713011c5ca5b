import { Picker } from "@/components/core/directory/picker"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions } from "@/components/ui/field-group"
import { DayField, TimeField } from "@/components/ui/when-field"
import { searchableNames } from "@/lib/core/people/queries/search-keys"
import type { NeighbourChoice } from "@/lib/integration/neighbours/queries/neighbours"
import type { RequestLine } from "@/lib/integration/neighbours/queries/requests"
import { typedTimeOf } from "@/lib/integration/neighbours/rules/request-state"
import type { Interval } from "@/lib/kernel/interval"
import { saveTimeRequestAction } from "./actions"
import type { NeighbourWords } from "./words"

function TimeFields({ words: { t, zone }, time }: { words: NeighbourWords; time?: Interval | null }) {
  const typed = time ? typedTimeOf(time, zone) : { day: "", from: "09:00", to: "11:00" }
  return (
    <FieldGroup least={130}>
      <DayField name="day" label={t("request.day")} required defaultValue={typed.day} />
      <TimeField endField="to" name="from" label={t("request.from")} required defaultValue={typed.from} />
      <TimeField name="to" label={t("request.to")} required defaultValue={typed.to} />
    </FieldGroup>
  )
}

const MatterField = ({ t, value }: { t: NeighbourWords["t"]; value?: string }) => (
  <TextField
    name="matter"
    label={t("request.matter")}
    hint={t("request.matterHint")}
    required
    maxLength={200}
    defaultValue={value}
  />
)

type NewProps = {
  words: NeighbourWords
  neighbours: readonly NeighbourChoice[]
  meeting?: { meetingId: string; title: string }
}

export function NewRequest({ words, neighbours, meeting }: NewProps) {
  const { t } = words
  const names = new Set(neighbours.flatMap(({ feeds }) => feeds.flatMap((feed) => feed.names.map(({ name }) => name))))
  return (
    <FormDialog
      tone="primary"
      label={t("request.new")}
      lead={t("request.newLead")}
      submit={t("request.make")}
      done={t("request.made")}
      action={saveTimeRequestAction}
      fixed={meeting ? { meetingId: meeting.meetingId } : {}}
    >
      <SelectField name="neighbourId" label={t("request.neighbour")} required>
        {namedOptions(neighbours)}
      </SelectField>
      <Picker
        name="leaderName"
        newName="leaderName"
        outsider
        required
        label={t("request.leader")}
        from={searchableNames([...names])}
      />
      <MatterField t={t} value={meeting?.title.slice(0, 200)} />
      {meeting ? null : <TimeFields words={words} />}
    </FormDialog>
  )
}

export function ChangeRequest({ words, request }: { words: NeighbourWords; request: RequestLine }) {
  const { t } = words
  return (
    <FormDialog
      size="sm"
      label={t("change")}
      about={request.leaderName}
      lead={t("request.changeLead")}
      submit={t("save")}
      action={saveTimeRequestAction}
      fixed={{ requestId: request.id, neighbourId: request.neighbourId }}
    >
      <TextField
        name="leaderName"
        label={t("request.leader")}
        required
        maxLength={50}
        defaultValue={request.leaderName}
      />
      <MatterField t={t} value={request.matter} />
      {request.meetingId ? null : <TimeFields words={words} time={request.time} />}
    </FormDialog>
  )
}
