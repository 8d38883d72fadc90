// Yjs' source of random numbers. The README takes it from expo-crypto.
export const getRandomValues = (array) => crypto.getRandomValues(array);
