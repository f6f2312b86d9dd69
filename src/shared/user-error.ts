/** A mistake in the user's input. Its message is complete, and is shown without a stack. */
export class UserError extends Error {}

/** Includes Node's errors for failed system calls, such as an unreadable file, and for wrong flags. */
export const isUserError = (error: unknown): error is Error =>
  error instanceof UserError ||
  (error instanceof Error &&
    ("syscall" in error || ("code" in error && String(error.code).startsWith("ERR_PARSE_ARGS_"))));
