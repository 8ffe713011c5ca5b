import type { Module } from "./scan"

/** What stands in one place only: how a second copy looks, where the one is, and in which files it is looked for, if not in all. */
const HOMES: readonly { copy: RegExp; home: string; use: string; within?: RegExp }[] = [
  {
    copy: /"NFKC"\)(?:\.toLowerCase\(\)\.replace\(\/\\s\/gu?, ""\)|\.replace\(\/\\s\/gu?, ""\)\.toLowerCase\(\))/,
    home: "lib/kernel/compact-text.ts",
    use: "compactText",
  },
  {
    copy: /<(?:TextField|input)\b[^>]*type="(?:date|time|datetime-local)"/,
    home: "components/ui/when-field.tsx",
    use: "DayField, TimeField or DayAndTimeField",
  },
  {
    copy: /<TextField\b[^>]*type="tel"/,
    home: "components/core/people-form/phone-field.tsx",
    use: "PhoneField, which warns of a number that is not valid",
  },
  {
    copy: /\.reportValidity\(|\bform\w*\??\.submit\(\)/,
    within: /^(app|components)\//,
    home: "components/ui/field-guard.ts",
    use: "checkFields(), or requestSubmit(), which an invalid field stops",
  },
  {
    copy: /role(?:=|: )"combobox"|@base-ui\/react\/(?:autocomplete|combobox)/,
    within: /^(app|components)\//,
    home: "components/ui/combobox.tsx",
    use: "Picker for people and units, Combobox for anything else",
  },
  { copy: /\.join\("、"\)/, home: "lib/kernel/listed.ts", use: "listed() for readers, enumerated() for data" },
  { copy: /\.join\("[；，：]"\)/, home: "lib/kernel/listed.ts", use: "clauses(), phrases() or colonOf()" },
  {
    copy: /\}[；，：]/,
    within: /^(app|components)\//,
    home: "lib/kernel/listed.ts",
    use: "clauses(), phrases(), colonOf() or a message",
  },
  { copy: /padStart\(2, "0"\)\}:\$\{/, home: "lib/kernel/day-minutes.ts", use: "clockText()" },
  { copy: /^const (DAY|DAY_MINUTES|MINUTES_A_DAY) = (1440|24 \* 60)$/m, home: "lib/kernel/day-minutes.ts", use: "DAY" },
  {
    copy: /\}·\$?\{|venueName\} ?· ?\$\{|venue.*\.join\("·"\)/,
    home: "lib/core/venues/rules/room-title.ts",
    use: "roomTitle()",
  },
  {
    copy: /(全体会议|预备会议?|全会)(\||", ")(全体会议|预备会|全会)/,
    home: "lib/core/meetings/schema/kinds.ts",
    use: "isPlenary(), PLENARY_WORDS",
  },
  {
    copy: /\.\$transaction\(/,
    within: /^(app|lib)\//,
    home: "lib/platform/db.ts",
    use: "inTransaction() or transaction()",
  },
  {
    copy: /\bconnectionString:|new (pg\.)?(Client\(|Pool\(\{)/,
    home: "lib/platform/postgres/connection.ts",
    use: "connect(), withClient() or poolConfig(), which set UTC",
  },
  {
    copy: /new NextRequest\(|\b(new Request|fetch)\((request|req)[,)]/,
    within: /^(app|lib)\//,
    home: "lib/platform/next-request.ts",
    use: "nextRequestOf(): Node.js 24 cannot copy the proxy that a route handler is given",
  },
  {
    copy: /<form\s[^>]*method="post"/,
    within: /^(app\/([psn]|_link)|components\/(session\/itinerary|follow-up))\//,
    home: "components/ui/link-form.tsx",
    use: "LinkForm, which keeps what was typed",
  },
  {
    copy: /(?<!request|response|answer)\.(arrayBuffer|bytes|stream)\(\)|\b(file|photo|upload)\.text\(\)/,
    within: /^(app|lib)\//,
    home: "lib/platform/upload.ts",
    use: "acceptUpload() for a file that is kept, importUpload() for one that is read",
  },
  {
    copy: /\bplacesInOffice\b/,
    within: /^(app|lib)\/(?!core\/directory\/store\/office-list\.ts)/,
    home: "lib/core/notices/store/tell-persons.ts",
    use: "tellPersons(), or staffPlacesInOffice() for those who work there",
  },
  {
    copy: /meetingId: (?:[\w.]{1,40} \?\? )?"",\s+startsAt|\bid: "", from: null|[aA]way(?:Throughout|FromAll)/,
    within: /^(app|components|lib)\//,
    home: "lib/core/presence/rules/is-here.ts",
    use: "isHere() with a Date, UNDATED, occasionsOfDay() or occasionsOfEvent()",
  },
  {
    copy: /["'`]insensitive["'`]|QueryMode\.insensitive|\[\\\\%_\]|[{,]\s+contains: (?!escapeLike\(|")/,
    within: /^(app|lib)\//,
    home: "lib/platform/like.ts",
    use: "equalsIgnoringCase(), containsIgnoringCase() or escapeLike(): Prisma does not escape % and _",
  },
  { copy: /[`']notice:/, home: "lib/core/notices/rules/mail-key.ts", use: "noticeRound()" },
  { copy: /\.\.\.[\w.]*coAuthorIds|coAuthorIds\.includes/, home: "lib/core/events/policy.ts", use: "authorsOf()" },
  {
    copy: /(locale|lang|language) [!=]== "/,
    home: "lib/kernel/locale.ts",
    use: "Intl or a message: a further language must need no code",
  },
]

export const secondCopies = (modules: readonly Module[]): string[] =>
  modules.flatMap(({ file, source }) =>
    HOMES.filter(({ copy, home, within }) => file !== home && (within?.test(file) ?? true) && copy.test(source)).map(
      ({ home, use }) => `${file} writes again what ${home} has: ${use}`,
    ),
  )
