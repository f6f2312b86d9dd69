/** File download helpers. */

/** Hands a file to the browser, which saves it. */
export function download(name: string, content: Blob | string): void {
  const blob = typeof content === "string" ? new Blob([content], { type: "text/plain" }) : content;
  const link = document.createElement("a");
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/** A file name that is valid on every system. Letters keep their combining marks. */
export const fileName = (name: string, ending: string): string =>
  `${name.replaceAll(/(?:[^\p{L}\p{M}\p{N}]\p{M}*)+/gu, "-").replaceAll(/^-+|-+$/g, "") || "kubarium"}.${ending}`;
