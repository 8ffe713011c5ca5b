import type { ReactNode } from "react"

type Props = {
  /** Tells it from the other forms of its page. What is typed is kept under this name until the form has been taken. */
  name: string
  action?: string
  withFiles?: boolean
  className?: string
  children: ReactNode
}

/** A form of a page that is reached by a link. What was typed survives a lost network, a refusal and a reload (app/_link/script.js). */
export const LinkForm = ({ name, action, withFiles, className, children }: Props) => (
  <form
    method="post"
    action={action}
    encType={withFiles ? "multipart/form-data" : undefined}
    data-form={name}
    className={className}
  >
    {children}
  </form>
)
