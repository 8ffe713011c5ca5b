import { withCars } from "@/lib/cars/cars/store/lock"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"

export const ACCOUNT_STEPS: StepRules = {
  area: "car-accounts",
  namedBy: ["car_register", "car_account"],
  only: ["CarPrice", "CarExpense", "CarEntry", "Trip", "TripRecord", "TripCorrection", "DriverReport", "ImportAnswer"],
}

/** `withCars` for the register and the accounts, which have steps of their own. */
export const withAccounts: typeof withCars = (actor, may, work) => withCars(actor, may, work, ACCOUNT_STEPS)
