/** The format of the plans that this version writes. Apart from their schema, which a plan need not load. */
export const formatVersion = "2.1";
