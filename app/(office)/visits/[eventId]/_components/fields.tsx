import { CheckField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import type { Visit, VisitPerson } from "@/lib/logistics/visits/schema"

/** Who can be named for a row or a ride: the hosts, and the deputies of an inspection. Guests are always there. */
export const attendeesOf = ({ kind, visitors, hosts }: Visit): readonly VisitPerson[] =>
  kind === "inspection" ? [...visitors, ...hosts] : hosts

type TickProps = { legend: string; people: readonly VisitPerson[]; isTicked: (person: VisitPerson) => boolean }

/** The form gets the ids of those who are ticked as the list `attendeeIds`. */
export function AttendeeTicks({ legend, people, isTicked }: TickProps) {
  if (people.length === 0) return null
  return (
    <FieldGroup legend={legend} least={120}>
      {people.map((person) => (
        <CheckField
          key={person.id}
          name="attendeeIds[]"
          value={person.id}
          label={person.name}
          defaultChecked={isTicked(person)}
        />
      ))}
    </FieldGroup>
  )
}

/** What a text field with this `list` proposes. */
export const Proposals = ({ id, names }: { id: string; names: readonly string[] }) => (
  <datalist id={id}>
    {names.map((name) => (
      <option key={name} value={name} />
    ))}
  </datalist>
)
