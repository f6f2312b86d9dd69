/** True for the shell sessions that run the lines of forms and menu items. They are numbered while several run. */
export const isMouseSession = (session: string): boolean => /^(?:form|menu)(?:-\d+)?$/.test(session);
