/** Unlike `instanceof`, this also works if the client comes from another copy of the SDK. */
export function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && "code" in error && error.code === code;
}
