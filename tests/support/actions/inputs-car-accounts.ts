import type { Trial } from "./inputs"

const trip = { tripId: "no-trip", seen: "0" }
const list = { list: "vehicles", file: new File(["车辆,乘客座位\n9号车,4\n"], "车辆.csv"), answers: {} }

/** What these do with real trips is tried in tests/store/cars/car-accounts. */
export const carAccountInputs: Record<string, Trial> = {
  recordTripAction: { input: { ...trip, outKm: "100" }, mayRefuse: ["register_no_trip"] },
  answerDoubtsAction: { input: { ...trip, answer: "绕行" }, mayRefuse: ["register_no_trip"] },
  withdrawRecordAction: { input: { ...trip, reason: "登记错误" }, mayRefuse: ["register_no_trip"] },
  enterPastTripAction: {
    input: {
      vehicleId: "no-vehicle",
      day: "2026-01-12",
      outTime: "09:00",
      to: "南坪镇",
      payer: "riders",
      kilometres: 9,
    },
    mayRefuse: ["no_such_vehicle"],
  },
  driverLinkAction: { input: { personId: "no-driver", wanted: true }, mayRefuse: ["no_such_driver"] },
  saveCarPriceAction: { input: { validFrom: "2026-01-01", kmFen: "1.5" } },
  deleteCarPriceAction: { input: { priceId: "no-price" }, mayRefuse: ["account_gone"] },
  saveCarExpenseAction: {
    input: { vehicleId: "no-vehicle", day: "2026-01-12", kind: "FUEL", fen: "300" },
    mayRefuse: ["no_such_vehicle"],
  },
  deleteCarExpenseAction: { input: { expenseId: "no-expense" }, mayRefuse: ["account_gone"] },
  grantAllowancesAction: { input: { year: 2026, fen: "20000" }, mayRefuse: ["allowance_nobody"] },
  changeAllowanceAction: { input: { year: 2026, payer: "person:nobody", fen: "0" }, mayRefuse: ["account_gone"] },
  repeatAllowancesAction: { input: { year: 2026 } },
  addCarEntryAction: { input: { payer: "office:", kind: "OTHER", day: "2026-01-12", fen: "30", note: "出租车" } },
  reverseCarEntryAction: { input: { entryId: "no-entry" }, mayRefuse: ["account_gone"] },
  previewCarListAction: { input: list },
  importCarListAction: { input: { ...list, digest: "0".repeat(64) }, mayRefuse: ["import_changed_meanwhile"] },
}
