/** The size limit for an opened file, an unpacked link and a session's text, where it counts characters. */
export const MAX_FILE_BYTES = 50 * 1024 * 1024;
