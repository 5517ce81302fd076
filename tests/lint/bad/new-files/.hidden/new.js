export const call = value => missing(value);
