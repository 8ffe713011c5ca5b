import { isCongressOffice } from "@/lib/kernel/office-profile"
import { BODY_KINDS, type BodyKind } from "../schema/body"

/** The kinds that the office is offered for a body. The body's `present` kind is always among them. */
export const offeredBodyKinds = (present?: BodyKind): BodyKind[] =>
  BODY_KINDS.filter((kind) => isCongressOffice() || kind === present || (kind !== "congress" && kind !== "standing"))

/** The message of `directory` that names a kind. Outside a congress, the leaders meet as a board or leadership meeting. */
export const bodyKindKey = (
  kind: BodyKind,
): `kinds.${BodyKind}` | `ordinaryKinds.${"chairpersons" | "committee" | "staff"}` =>
  !isCongressOffice() && (kind === "chairpersons" || kind === "committee" || kind === "staff")
    ? `ordinaryKinds.${kind}`
    : `kinds.${kind}`
