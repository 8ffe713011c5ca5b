import { account, cascading, id, leftOut, moment, of, perhaps } from "@/lib/kernel/tables/columns"
import { localTable, recordTable } from "@/lib/kernel/tables/table"

export const accountTables = {
  User: localTable(
    { loginName: account(), displayName: account(), email: account(), personId: perhaps("Person") },
    {
      belongsTo: "office",
      unique: [["loginName"]],
      notSearched: "An account stays until an administrator changes it.",
      internal: `id role passwordHash mustChangePassword passwordSetAt earlierPasswords secondFactor secondFactorStep
        recoveryCodes disabledAt createdAt language`,
    },
  ),
  Session: localTable(
    { userId: of("User") },
    { belongsTo: "office", internal: "id startedAt seenAt address byProvider device" },
  ),
  SignInAttempts: localTable(
    {},
    { belongsTo: "office", key: ["account", "place"], internal: "account place failures until" },
  ),
  FeedLink: localTable(
    { createdByName: account() },
    {
      belongsTo: "office",
      unique: [["tokenHash"]],
      internal: "id kind subjectId tokenHash createdById createdAt revokedAt showsDetails offersRegistration",
    },
  ),
  KnownLink: localTable({ userId: of("User") }, { belongsTo: "office", key: ["userId", "linkId"], internal: "linkId" }),
  LinkUse: localTable({}, { belongsTo: "office", key: ["linkId"], internal: "linkId at" }),
  ClaimToken: localTable(
    {},
    { belongsTo: "office", key: ["tokenHash"], internal: "tokenHash createdAt expiresAt usedAt" },
  ),
  PasswordLink: localTable(
    { userId: of("User") },
    { belongsTo: "office", unique: [["tokenHash"]], internal: "id purpose tokenHash createdAt expiresAt endedAt" },
  ),
  /** A file says only when people looked at their pages. No link works on another installation. */
  PersonalLink: recordTable(
    {
      id,
      participationId: of("Participation"),
      lastOpenedAt: moment,
      standingLinkId: leftOut(cascading(perhaps("StandingLink"))),
    },
    {
      unique: [["tokenHash"], ["slipHash"]],
      internal: "tokenHash slipHash createdAt revokedAt seenVersion invitedAt language",
      inFile: `"lastOpenedAt" IS NOT NULL`,
    },
  ),
}
