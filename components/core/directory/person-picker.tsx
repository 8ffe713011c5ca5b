import type { DirectoryPerson } from "@/lib/core/directory/schema/body"
import { Picker } from "./picker"

type Props = {
  name: string
  label: string
  single?: boolean
  given?: readonly DirectoryPerson[]
  except?: string
  /** The route that answers the queries. */
  source?: string
}

/** The Picker on the people of the directory. The form gets their ids as the list `name`. */
export const PersonPicker = ({ name, label, single, given = [], except, source = "/directory/find" }: Props) => (
  <Picker
    label={label}
    name={`${name}[]`}
    from={source}
    many={!single}
    given={given.map((person) => ({ id: person.personId, name: person.name, unit: person.unit, post: person.post }))}
    except={except ? [except] : []}
  />
)
