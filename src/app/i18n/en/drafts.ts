/** English messages about editors' drafts. */
export const drafts = {
  offer: (time: string) => `You have unsaved changes from ${time}.`,
  restore: "Restore my changes",
  unstored: {
    sessionStorage: "The browser's storage is full or blocked. Save your changes before you close this tab.",
    memory: "The browser cannot store this draft. Save your changes before you reload or close this tab.",
  },
};

export type DraftMessages = typeof drafts;
