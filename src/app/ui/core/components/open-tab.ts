/** Opens a tab for an address that is not known yet. Safari allows a new tab only during the click. */
export function openTab(address: Promise<string>): void {
  const tab = window.open("about:blank", "_blank");
  if (tab) tab.opener = null;
  address.then(
    (url) => tab?.location.replace(url),
    () => tab?.close(),
  );
}
