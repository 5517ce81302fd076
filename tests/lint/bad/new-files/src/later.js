export const letters = /[\p{L}--[a-z]]/v;
