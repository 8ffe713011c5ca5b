import { anyRecord, contact, flag, inEvent, of, personal, prose } from "@/lib/kernel/tables/columns"
import { localTable, planTable } from "@/lib/kernel/tables/table"

export const registrationTables = {
  RegistrationLink: planTable(
    { eventId: of("Event"), needsApproval: flag, privacyNote: prose() },
    { key: ["eventId"], unique: [["key"]], internal: "isOn key" },
  ),
  Registration: localTable(
    { ...inEvent, name: personal(), unit: personal(), email: contact(), phone: contact(), reply: personal(anyRecord) },
    { unique: [["tokenHash"]], internal: "state tokenHash language addressHash senderHash createdAt" },
  ),
}
