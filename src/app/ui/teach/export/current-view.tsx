/** The Export dialog's preview and buttons for the view on screen, as a picture or as Mermaid text. */
import { useCallback, useEffect, useLayoutEffect, useState, type ReactNode } from "react";
import { exportMessages } from "../../../i18n/exporting";
import { text } from "../../../i18n/text";
import { Button } from "../../core/components/button";
import { copyText } from "../../core/components/copy-text";
import { download, fileName } from "../../core/components/download";
import { screenshotOfView } from "../../core/persistence/screenshot";
import { claimClock } from "../../core/playback/clock";
import { finishFlight } from "../../core/scene/flight";
import { whenSettled } from "../../core/session/settled";
import { useMermaid } from "../../views/shared/mermaid-export";
import { getLayer, useNavigation } from "../../core/navigation/navigation";
import { messageOf } from "../../../../shared/text/error-message";

function subjectOfView(): string {
  const place = getLayer("inside")?.place;
  return place?.pod?.name ?? place?.component ?? useNavigation.getState().diagram.view;
}

const copy = (content: Blob | string): Promise<void> =>
  typeof content === "string"
    ? copyText(content)
    : // oxlint-disable-next-line no-restricted-properties -- offered only where there is a ClipboardItem
      navigator.clipboard.write([new ClipboardItem({ "image/png": content })]);

export function BlobImage({
  blob,
  className,
}: {
  readonly blob: Blob;
  readonly className: string;
}): ReactNode {
  const show = useCallback(
    (image: HTMLImageElement) => {
      const url = URL.createObjectURL(blob);
      image.src = url;
      return () => URL.revokeObjectURL(url);
    },
    [blob],
  );
  return <img className={className} ref={show} alt="" decoding="async" loading="lazy" />;
}

/** The view is read once, so that the file matches the preview. Remount for another format. */
export function CurrentViewExport({ isMermaid }: { readonly isMermaid: boolean }): ReactNode {
  const words = exportMessages();
  const [content, setContent] = useState<Blob | string | undefined>(() =>
    isMermaid ? useMermaid.getState().toMermaid?.() : undefined,
  );
  const [status, setStatus] = useState<string>();
  const showError = useCallback((error: unknown) => setStatus(messageOf(error)), []);
  // A paused map has the beat's path and labels instead of its tokens.
  useLayoutEffect(() => {
    finishFlight();
    return claimClock({ playing: false });
  }, []);
  useEffect(() => {
    if (isMermaid) return;
    whenSettled(() => true)
      .then(() => screenshotOfView(true))
      .then(setContent, showError);
  }, [isMermaid, showError]);
  const save = (file: Blob | string): void => {
    const name = fileName(`kubarium ${subjectOfView()}`, isMermaid ? "mmd" : "png");
    download(name, file);
    setStatus(words.exported(name));
  };
  return (
    <>
      <div className="min-h-30 flex-1 rounded-lg bg-bg p-3">
        {typeof content === "string" ? (
          <textarea
            readOnly
            className="mono size-full resize-none"
            aria-label={words.formats.mermaid}
            value={content}
          />
        ) : (
          content && <BlobImage blob={content} className="size-full object-contain" />
        )}
      </div>
      <footer className="flex flex-wrap items-center justify-end gap-2">
        <output className="flex-[1_1_10em] text-mut">{status ?? (!content && text.loading)}</output>
        {(isMermaid || typeof ClipboardItem === "function") && (
          <Button
            aria-disabled={!content}
            onClick={() => content && void copy(content).then(() => setStatus(words.copied), showError)}
          >
            {words.copy}
          </Button>
        )}
        <Button tone="primary" aria-disabled={!content} onClick={() => content && save(content)}>
          {words.title}
        </Button>
      </footer>
    </>
  );
}
