/**
 * The hashes of the page's script and style sheet, for its content security policy. Tests with
 * `UPDATE_GOLDEN=1` renew them.
 */
export const PAGE_SCRIPT_HASH = "sha256-B2zdp7UUJMGbc0IZ/b+LCFiHyGck6bkjm2O8V/c0bGc=";
export const PAGE_STYLE_HASH = "sha256-cuHxLqOvaJpwtnX49ZmUpVNVhSfvOrt8J+s/b4zUMr4=";
