/** Who approved an absence, and who entered that. */
export type LeaveApproval = {
  /** Null where nobody was named. */
  readonly decidedByName: string | null
  /** "" where the approver entered it. */
  readonly enteredByName: string
  readonly selfApproved: boolean
}

/** The arguments of a sentence about it. `how` is its case: own, entered, unnamed or plain. */
export const approvalWords = ({ decidedByName, enteredByName, selfApproved }: LeaveApproval) => ({
  name: decidedByName ?? enteredByName,
  enteredBy: enteredByName,
  how: selfApproved ? "own" : enteredByName === "" ? "plain" : decidedByName ? "entered" : "unnamed",
})
export type ApprovalWords = ReturnType<typeof approvalWords>
