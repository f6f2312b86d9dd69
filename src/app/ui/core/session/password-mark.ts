/**
 * Trailing comment on a command that sends a password field. It stays in the history, so exports can warn about it.
 */
export const PASSWORD_MARK = "# with a password";
