import { account, cascading, code, contact, id, label, of, perhaps, personal, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

const office = { belongsTo: "office" } as const
const liaison = { liaisonName: personal(), liaisonPhone: contact() }

export const neighbourTables = {
  Neighbour: localTable(
    { id, name: label(), ...liaison },
    { ...office, unique: [["name"], ["tokenHash"]], internal: "linkId tokenHash readAt" },
  ),
  NeighbourShare: localTable(
    { neighbourId: of("Neighbour"), personId: of("Person") },
    { ...office, key: ["neighbourId", "personId"] },
  ),
  NeighbourFeed: localTable(
    { id, neighbourId: of("Neighbour"), url: code(), origin: prose() },
    {
      ...office,
      unique: [["neighbourId", "url", "origin"]],
      internal: "keptById asOf leftOut triedAt failingSince fault faultNumber",
    },
  ),
  NeighbourName: localTable(
    { id, feedId: of("NeighbourFeed"), name: personal(), personId: cascading(perhaps("Person")) },
    { ...office, unique: [["feedId", "key"]], internal: "key chosen times" },
  ),
  JointMeeting: localTable({ meetingId: of("Meeting"), ...liaison }, { ...office, key: ["meetingId"] }),
  JointUnit: localTable(
    { jointId: of("JointMeeting"), neighbourId: of("Neighbour"), ...liaison },
    { ...office, key: ["jointId", "neighbourId"] },
  ),
  TimeRequest: localTable(
    {
      id,
      neighbourId: of("Neighbour"),
      meetingId: cascading(perhaps("Meeting")),
      leaderName: personal(),
      matter: prose(),
      askedByName: account(),
      answerNote: prose(),
      answeredBy: personal(),
    },
    {
      ...office,
      unique: [["tokenHash"]],
      internal: "tokenHash startsAt endsAt askedById answer answeredFrom answeredTo proposedFrom proposedTo",
    },
  ),
}
