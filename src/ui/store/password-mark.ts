/** A comment at the end of a line that sends a password field. It stays in the history, so any copy can warn of it. */
export const PASSWORD_MARK = "# with a password";
