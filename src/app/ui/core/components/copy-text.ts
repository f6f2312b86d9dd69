/**
 * Copies text to the clipboard. Remote pages over plain HTTP lack `navigator.clipboard` and use `execCommand`, for
 * which some browsers need the text to be selected.
 */
export async function copyText(text: string): Promise<void> {
  // oxlint-disable-next-line no-restricted-properties
  const clipboard = navigator.clipboard as Clipboard | undefined;
  if (clipboard) {
    await clipboard.writeText(text);
    return;
  }
  const onCopy = (event: ClipboardEvent): void => {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  };
  document.addEventListener("copy", onCopy);
  const copied = document.execCommand("copy");
  document.removeEventListener("copy", onCopy);
  if (!copied) throw new Error("this browser denied access to the clipboard");
}
