/** The endings that a file picker offers for an import. The reader itself goes by the content. */
export const LIST_ENDINGS = ".xlsx,.xlsm,.xls,.et,.csv,.tsv,.txt,.docx,.doc,.wps,.htm,.html,.xml"

/** Pasted text goes the way of a file, so that every import reads it. `title` names it in the preview. */
export const pastedFile = (text: string, title: string): File =>
  new File([text], `${title}.txt`, { type: "text/plain" })
