/** "1号车 云A12345". A vehicle that is named by its plate has it once. */
export const vehicleTitle = ({ name, plate }: Readonly<Record<"name" | "plate", string>>): string =>
  name.normalize("NFKC").toUpperCase().includes(plate) ? name : `${name} ${plate}`
