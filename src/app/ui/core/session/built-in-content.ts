/** The built-in lectures, lessons, labs and incidents opened in this visit. Their secret values are public. */
const opened = new Set<object>();

/** @param content parsed, with its moves and texts */
export const builtInOpened = (content: object): void => void opened.add(content);

export const openedBuiltIns = (): ReadonlySet<object> => opened;
