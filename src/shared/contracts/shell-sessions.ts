/** The shell sessions that run the lines of forms, and of the menu items that restart, roll back or delete. */
export const MOUSE_SESSIONS: ReadonlySet<string> = new Set(["form", "menu"]);
