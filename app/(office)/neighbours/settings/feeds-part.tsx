import { PersonPicker } from "@/components/core/directory/person-picker"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { TextField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import type { NeighbourDto } from "@/lib/integration/neighbours/queries/neighbours"
import { NEIGHBOUR_LIMITS } from "@/lib/integration/neighbours/schema/inputs"
import { LONGEST_ADDRESS } from "@/lib/kernel/outgoing-address"
import { messageOfData } from "@/lib/kernel/sentence"
import {
  importBusyFileAction,
  matchNeighbourNameAction,
  refreshNeighbourFeedAction,
  removeNeighbourFeedAction,
  subscribeToNeighbourAction,
} from "../actions"
import type { NeighbourWords } from "../words"

type Feed = NeighbourDto["feeds"][number]
type Props = { words: NeighbourWords; now: Date }

const DAY_MS = 86_400_000

const AddressField = ({ t, value }: { t: NeighbourWords["t"]; value?: string }) => (
  <TextField
    name="url"
    label={t("feed.url")}
    hint={t("feed.urlHint", { minutes: NEIGHBOUR_LIMITS.fetchMinutes })}
    inputMode="url"
    placeholder="https://"
    required
    maxLength={LONGEST_ADDRESS}
    defaultValue={value}
  />
)

function NameLine({ words: { t, when }, row }: { words: NeighbourWords; row: Feed["names"][number] }) {
  const { person, times, chosen } = row
  const name = row.name || t("feed.owner")
  return (
    <li className="flex items-center gap-2 border-line-2 border-t py-1.5">
      <div className="min-w-0 flex-1 break-words">
        {name}{" "}
        {person ? (
          `→ ${[person.name, person.unit, person.post].filter(Boolean).join(" ")}`
        ) : (
          <Badge mark tone={chosen ? "neutral" : "amber"}>
            {t(chosen ? "feed.notOurs" : "feed.unmatched")}
          </Badge>
        )}
        <div className="text-[13px] text-ink-2">
          {times[0] ? t("feed.times", { count: times.length, next: when(times[0]) }) : t("feed.noTimes")}
        </div>
      </div>
      <FormDialog
        size="sm"
        label={t("feed.match")}
        about={name}
        lead={t("feed.matchLead")}
        submit={t("save")}
        action={matchNeighbourNameAction}
        fixed={{ nameId: row.id }}
      >
        <PersonPicker single name="personIds" label={t("feed.who")} given={person ? [person] : []} />
      </FormDialog>
    </li>
  )
}

function FeedBox({ words, now, feed }: Props & { feed: Feed }) {
  const { t, moment } = words
  const { id: feedId, neighbourId, url, asOf, failingSince } = feed
  const about = url ? new URL(url).host : feed.origin || t("feed.file")
  const small = { size: "sm", about } as const
  const days = asOf ? Math.floor((now.getTime() - asOf.getTime()) / DAY_MS) : 0
  return (
    <div className="flex flex-col gap-2 rounded-md border border-line p-3">
      <div className="flex flex-wrap items-center gap-2">
        <span className="min-w-0 flex-1 basis-32 break-all font-medium">{about}</span>
        {url ? (
          <>
            <ActionButton {...small} label={t("feed.refresh")} action={refreshNeighbourFeedAction} input={{ feedId }} />
            <FormDialog
              {...small}
              label={t("change")}
              submit={t("save")}
              action={subscribeToNeighbourAction}
              fixed={{ neighbourId, feedId }}
            >
              <AddressField t={t} value={url} />
            </FormDialog>
          </>
        ) : null}
        <FormDialog
          {...small}
          label={t("remove")}
          lead={t("feed.removeLead")}
          submit={t("remove")}
          action={removeNeighbourFeedAction}
          fixed={{ feedId }}
        />
      </div>
      <p role="status" className="m-0 text-[14px] text-ink-2">
        {asOf ? t("feed.asOf", { time: moment(asOf), days }) : t("feed.never")}
      </p>
      {failingSince ? (
        <Callout tone="amber" title={t("feed.failing", { time: moment(failingSince) })}>
          {messageOfData(t, `faults.${feed.fault}`, { ...NEIGHBOUR_LIMITS, number: feed.faultNumber })}{" "}
          {asOf ? t("feed.kept") : null}
        </Callout>
      ) : null}
      {feed.leftOut > 0 ? <Callout tone="amber" title={t("feed.leftOut", { count: feed.leftOut })} /> : null}
      {asOf && feed.names.length === 0 ? <p className="m-0 text-[14px]">{t("feed.empty")}</p> : null}
      {feed.names.length > 0 ? (
        <ul className="m-0 list-none p-0">
          {feed.names.map((row) => (
            <NameLine key={row.id} words={words} row={row} />
          ))}
        </ul>
      ) : null}
    </div>
  )
}

/** What we read of a neighbour. */
export function FeedsPart({
  neighbour: { id: neighbourId, name, feeds },
  ...rest
}: Props & { neighbour: NeighbourDto }) {
  const { t } = rest.words
  const dialog = { size: "sm", about: name, fixed: { neighbourId } } as const
  return (
    <div className="flex min-w-0 flex-col gap-2">
      <h3 className="m-0 font-semibold text-[15px]">{t("feed.title")}</h3>
      {feeds.length === 0 ? <p className="m-0">{t("feed.none")}</p> : null}
      <div className="flex flex-wrap gap-2">
        <FormDialog {...dialog} label={t("feed.subscribe")} submit={t("save")} action={subscribeToNeighbourAction}>
          <AddressField t={t} />
        </FormDialog>
        <FormDialog
          {...dialog}
          label={t("feed.import")}
          lead={t("feed.importLead")}
          submit={t("feed.import")}
          done={t("feed.imported")}
          action={importBusyFileAction}
        >
          <TextField type="file" name="file" label={t("feed.chooseFile")} accept=".ics,.ifb,.vfb" required />
        </FormDialog>
      </div>
      {feeds.map((feed) => (
        <FeedBox key={feed.id} {...rest} feed={feed} />
      ))}
    </div>
  )
}
