import { useTranslations } from "next-intl"
import { TickGroups } from "@/components/ui/tick-groups"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import type { Participant } from "@/lib/core/people/schema"
import { partyName } from "@/lib/logistics/buses/rules/words"

type Props = { people: readonly Participant[]; labelOf: (id: string) => string; given?: readonly string[] }

/** Chooses people of an event, delegation by delegation. The form gets them as `participationIds`. */
export function PeopleTicks({ people, labelOf, given }: Props) {
  const t = useTranslations("buses")
  const words = useTranslations("people")
  const things = stillListed(people).map((person) => ({
    id: person.id,
    name: labelOf(person.id),
    group: partyName(person, words),
  }))
  return <TickGroups name="participationIds" legend={t("party")} things={things} given={given} least={170} />
}
