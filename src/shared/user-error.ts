/** A mistake in the user's input. Its message is complete, and is shown without a stack. */
export class UserError extends Error {}

/** An error from a worker thread keeps its code, but loses its class. */
const USER_ERROR_CODE = /^ERR_(?:PARSE_ARGS_|CONTROLLER_TIMEOUT$)/;

/** Includes Node's errors for failed system calls, such as an unreadable file, and for wrong flags. */
export const isUserError = (error: unknown): error is Error =>
  error instanceof UserError ||
  (error instanceof Error &&
    ("syscall" in error || ("code" in error && USER_ERROR_CODE.test(String(error.code)))));
