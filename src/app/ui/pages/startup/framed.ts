/** Starts a page with `?figure`: a figure, or the hidden frame in which an export renders its pictures. */
export async function startFramedPage(early: MessageEvent[]): Promise<void> {
  if (!new URLSearchParams(location.search).has("capture"))
    return (await import("../figure/start")).startFigure(early);
  window.onmessage = null;
  return (await import("../../teach/export/frame/start")).startCapture();
}
