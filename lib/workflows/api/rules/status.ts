/** The refusals that have another HTTP status than 422. Those that begin with "no_such_" are 404. */
const CODES: Readonly<Record<number, string>> = {
  400: "bad_input json_broken json_encoding json_key_twice json_too_bulky",
  401: "token_missing token_invalid",
  403: `not_allowed token_reads_only token_lacks_area details_elsewhere unit_shared entered_by_yourself leave_needs_approver
    item_supervisor_closes item_own_work item_own_extension own_approval`,
  405: "method_not_allowed",
  409: `room_taken room_contended room_not_secured booking_changed_meanwhile booking_over changed_meanwhile meeting_changed_meanwhile
    meeting_called_off meeting_is_over meeting_not_published event_archived number_taken name_known person_known person_has_records
    member_already unit_known unit_name_taken unit_has_people unit_in_use car_request_changed car_request_known car_request_driven webhook_exists
    external_id_taken idempotency_key_in_use not_small_meeting rule_refuses_saving item_moved_on item_answered_elsewhere
    item_has_work item_in_circular item_due_fixed meeting_closed called_off`,
  415: "json_expected",
  422: "no_such_time no_such_day",
  429: "rate_limited",
  500: "server_fault",
  503: "database_away database_busy disk_full perhaps_saved",
}

const STATUSES = new Map(
  Object.entries(CODES).flatMap(([status, codes]) => codes.split(/\s+/).map((code) => [code, Number(status)] as const)),
)

export const statusOf = (code: string): number => STATUSES.get(code) ?? (code.startsWith("no_such_") ? 404 : 422)
