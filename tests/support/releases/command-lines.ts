const FILES = "--rooms rooms.csv --roster roster.csv"
const FREE = `rooms free --schedule schedule.csv ${FILES}`
const SEAT = "seat --hall hall.json --roster roster.csv"
const LODGE = "lodge --rooms hotel-rooms.csv --guests"
const CHANGE = "seat change --plan plan.json --change change.json --json"

/** The line that makes a release's seating plan file. */
export const PLAN_LINE = `${SEAT} --schedule schedule.csv --meeting 2 --rules rules.json -o out.json`

/**
 * What is run when a release is recorded; a test repeats the recorded lines. Files are those of tests/fixtures/releases/inputs,
 * the release's own `plan.json` and `event.json`, and `out.*` for what is written.
 */
export const COMMAND_LINES: readonly string[] = [
  "help",
  "no-such-command",
  "names sort < names.txt",
  "names sort --rule name --tie structure --strokes 丁=12 < names.txt",
  "names why 王伟 丁一",
  "names",
  "conflicts schedule.csv --json",
  `conflicts clashes.csv ${FILES} --json`,
  `conflicts --schedule clashes.csv ${FILES} --zone Asia/Shanghai --lang en`,
  "conflicts clashes.csv --from 2027-01-13 --to 2027-01-13 --verbose --json",
  "conflicts calendar.ics --zone Asia/Shanghai --json",
  "conflicts missing.csv --json",
  `${FREE} --day 2027-01-13 --from 15:00 --to 16:00 --people 10 --equipment 投影 --json`,
  `${FREE} --day 2027-01-13 --within 08:00-09:00 --minutes 60 --people 10 --json`,
  `${FREE} --meeting 3 --json`,
  `${FREE} --day 2027-01-14 --from 15:00 --to 16:00 --people 500 --json`,
  "rooms free --json",
  "arrange problem.json --seconds 0.1 --seed 2 --json",
  "arrange crowded-problem.json --seconds 0.1 --json",
  "arrange missing.json --json",
  `${SEAT} --json`,
  `${SEAT} --meeting 主席团会议 --json`,
  "seat --hall small-hall.json --roster roster.csv --meeting 预备会议",
  PLAN_LINE,
  "seat --json",
  `${CHANGE} -o out.json`,
  ...["closeUp", "pullReserve", "reseat", "leaveGap"].map((method) => `${CHANGE} --method ${method}`),
  "seat order --names 崔毅,刘洋,徐兰,王伟 --json",
  "seat order --names 崔毅,刘洋,徐兰,王伟 --even E2 --view stage --json",
  ...["seat-chart", "name-cards", "index", "sign-in", "photo", "read-aloud"].map(
    (kind) => `print ${kind} --plan plan.json -o out.pdf`,
  ),
  "print index --plan plan.json -o out.xlsx",
  "print sign-in --plan plan.json --output out.xlsx",
  "print index --plan plan.json --lang en -o out.xlsx",
  "print sign-in --plan plan.json --lang en -o out.xlsx",
  "print seat-chart --plan plan.json --size a4 -o out.svg",
  "print seat-chart --plan plan.json",
  "rostrum --count 6 --json",
  "rostrum --rows 3,4 --view stage --json",
  "rostrum --names --json < names.txt",
  "rostrum --count 0",
  "quorum --members 233 --present 156 --json",
  "quorum --members 35 --present 17 --rule committee --json",
  "quorum --members 10 --present 11 --json",
  "absences --register attendance.csv --rules law --json",
  "absences --register attendance.csv --rules law --on 2025-12-31 --json",
  "absences --register attendance.csv --rules absence-rules.json --json",
  ...["nangong", "guizhou", "xiamen", "dongan", "meishan", "yuncheng"].map(
    (rules) => `absences --register attendance.csv --rules ${rules} --on 2020-12-31 --json`,
  ),
  "count ballots.json --json",
  "count faulty-ballots.json --json",
  "count missing.json --json",
  "check event.json --json",
  "check event.json --severity blocksSaving --json",
  "check missing.json --json",
  "dispatch rides.json --seconds 0.1 --seed 2 --json",
  "dispatch crowded-rides.json --seconds 0.1 --json",
  "dispatch missing.json --json",
  `${LODGE} guests.csv --json`,
  `${LODGE} guests.csv --previous stays.json --json`,
  `${LODGE} many-guests.csv --json`,
  `${LODGE} missing.csv --json`,
  ...["15wd", "10d", "3m"].map((period) => `due --from 2026-09-21 --period ${period} --json`),
  "due --from 2026-09-21 --period soon --json",
  "suggestions --file suggestions.csv --on 2026-12-01 --json",
  "suggestions --file suggestions.csv --on 2026-03-20 --json",
  "suggestions --file missing.csv --on 2026-12-01 --json",
]
