/** Starts a page with `?figure`: a figure, or the hidden frame in which an export renders its pictures. */
export async function startFramedPage(early: MessageEvent[]): Promise<void> {
  const params = new URLSearchParams(location.search);
  if (!params.has("capture"))
    return params.has("lecture")
      ? (await import("../slide-figure/start")).startSlideFigure(early)
      : (await import("../figure/start")).startFigure(early);
  window.onmessage = null;
  return (await import("../../teach/export/frame/start")).startCapture();
}
