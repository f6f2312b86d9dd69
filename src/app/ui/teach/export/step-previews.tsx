/** The Export dialog's previews of a source's steps, and the buttons that save or print them. */
import { useEffect, useRef, useState, type ReactNode } from "react";
import { exportMessages } from "../../../i18n/exporting";
import { text } from "../../../i18n/text";
import { Button } from "../../core/components/button";
import { download } from "../../core/components/download";
import { Checkbox } from "../../core/components/field";
import type { Theme } from "../../core/settings/ui-store";
import { BlobImage } from "./current-view";
import { encodeSlides, exportFileName } from "./encode";
import { encodeHandout } from "./handout";
import { handoutSlides, type HandoutContents } from "./handout-sections";
import type { ExportFormat, ExportSource, Slide } from "./types";
import { messageOf } from "../../../../shared/text/error-message";
import { useSlides } from "./use-slides";

const PREVIEW = "aspect-video w-full rounded-md border border-line2 in-data-[chosen=false]:opacity-30";

interface PreviewProps {
  readonly slide: Slide;
  readonly number: number;
  readonly isChosen: boolean;
  readonly onToggle: () => void;
}

function Preview({ slide, number, isChosen, onToggle }: PreviewProps): ReactNode {
  const { picture, caption, title, handout, problems } = slide;
  const label =
    handout?.title ??
    (title && title !== caption.sentence ? `${title}: ${caption.sentence}` : caption.sentence);
  return (
    <li data-export-step={number} data-chosen={isChosen}>
      <label className="flex cursor-pointer flex-wrap items-center gap-x-2 gap-y-1.5">
        <BlobImage className={PREVIEW} blob={picture} />
        <Checkbox checked={isChosen} onChange={onToggle} />
        <span className="w-0 flex-1 truncate" title={label}>
          {number}. {label}
        </span>
      </label>
      {problems?.map((problem, at) => (
        <p key={at} className="wrap-anywhere text-bad">
          {problem}
        </p>
      ))}
    </li>
  );
}

type Encode = (signal: AbortSignal) => Promise<Blob>;

interface SavingState {
  readonly isSaving: boolean;
  /** The name of the file that was saved last. */
  readonly saved?: string;
  /** The HTML that was printed last. */
  readonly printed?: string;
  readonly error?: string;
}

interface Saving extends SavingState {
  readonly save: (name: string, encode: Encode) => void;
  readonly print: (encode: Encode) => void;
  readonly cancel: () => void;
}

/** Encodes the file, and downloads or prints it. Unmounting cancels that. */
function useSaving(): Saving {
  const [state, setState] = useState<SavingState>({ isSaving: false });
  const controller = useRef<AbortController>(undefined);
  useEffect(() => () => controller.current?.abort(), []);
  const run = (work: (signal: AbortSignal) => Promise<Partial<SavingState>>): void => {
    const { signal } = (controller.current = new AbortController());
    setState({ isSaving: true });
    void work(signal)
      .catch((error: unknown) => ({ error: messageOf(error) }))
      .then((result) => setState({ isSaving: false, ...(!signal.aborted && result) }));
  };
  return {
    ...state,
    save: (saved, encode) =>
      run(async (signal) => {
        const file = await encode(signal);
        if (!signal.aborted) download(saved, file);
        return { saved };
      }),
    print: (encode) => run(async (signal) => ({ printed: await (await encode(signal)).text() })),
    cancel: () => controller.current?.abort(),
  };
}

/** A frame cannot be blocked as a popup. It stays, since `print` may return before its dialog closes. */
const PrintFrame = ({ html }: { readonly html: string }): ReactNode => (
  <iframe
    className="invisible absolute size-0"
    title={exportMessages().formats.handout}
    sandbox="allow-same-origin allow-modals"
    srcDoc={html}
    onLoad={({ currentTarget }) => currentTarget.contentWindow?.print()}
  />
);

interface StepsProps {
  readonly source: ExportSource;
  readonly format: ExportFormat | "handout";
  readonly theme: Theme;
  readonly contents: HandoutContents;
  readonly onClose: () => void;
}

/** Remount for another source, and to or from a deck's handout, which has other pictures. */
export function Steps({ source, format, theme, contents, onClose }: StepsProps): ReactNode {
  const words = exportMessages();
  const isDeckHandout = source === "deck" && format === "handout";
  const capture = useSlides(source, theme, isDeckHandout);
  const { isDone, plan, failures = [] } = capture;
  const slides = handoutSlides(capture.slides, contents.answers);
  const count = isDeckHandout && plan ? plan.jobs.length - failures.length : capture.count;
  const { save, print, cancel, isSaving, saved, printed, error = capture.error } = useSaving();
  const [unticked, setUnticked] = useState<readonly number[]>([]);
  const toggle = (at: number): void =>
    setUnticked(unticked.includes(at) ? unticked.filter((one) => one !== at) : [...unticked, at]);
  const chosen = slides.filter((_, at) => !unticked.includes(at));
  const isRendering = !isDone && capture.error === undefined;
  const canSave = isDone && plan !== undefined && chosen.length > 0 && !isSaving;
  const onSave = (isPrint: boolean): void => {
    if (!canSave) return;
    const encode: Encode = (signal) =>
      format === "handout"
        ? encodeHandout({ ...capture, plan }, chosen, contents.notes)
        : encodeSlides(chosen, format, plan.title, signal);
    if (isPrint) print(encode);
    else save(exportFileName(format === "handout" && !isDeckHandout ? "" : plan.title, format), encode);
  };
  const counts = isDeckHandout ? words.slideCounts : words.stepCounts;
  const status = isDone
    ? [
        counts.chosen(chosen.length, slides.length),
        plan?.omitted && words.leftOut(plan.omitted),
        saved && words.exported(saved),
      ]
    : [counts.rendering(Math.min(slides.length + 1, count ?? Infinity), count)];
  const pending = isRendering ? Math.max(0, (count ?? slides.length + 1) - slides.length) : 0;
  return (
    <>
      <div className="min-h-30 flex-1 overflow-auto rounded-lg bg-bg p-3">
        {error !== undefined && (
          <p role="alert" className="px-3 py-6 text-center text-md">
            {error}
          </p>
        )}
        {failures.map(({ index, reason }) => (
          <p key={index} role="alert" data-export-failure className="pb-3 text-bad">
            {words.skipped(plan?.jobs[index]?.number ?? 1, plan?.jobs[index]?.title ?? "")} {reason}
          </p>
        ))}
        <ol
          className="grid grid-cols-[repeat(auto-fill,minmax(min(100%,280px),1fr))] gap-3"
          aria-label={counts.label}
          aria-busy={isRendering}
        >
          {slides.map((slide, at) => (
            <Preview
              key={at}
              slide={slide}
              number={(slide.handout?.index ?? at) + 1}
              isChosen={!unticked.includes(at)}
              onToggle={() => toggle(at)}
            />
          ))}
          {Array.from({ length: pending }, (_, at) => (
            <li key={`pending ${at}`} className={PREVIEW} aria-hidden />
          ))}
        </ol>
      </div>
      <footer className="flex flex-wrap items-center justify-end gap-2">
        <output className="flex-[1_1_10em] text-mut">
          {isSaving ? words.writing : !capture.error && status.filter(Boolean).join(" ")}
        </output>
        {(isRendering || isSaving) && (
          <progress aria-label={words.title} value={!count || isSaving ? undefined : slides.length / count} />
        )}
        <Button onClick={isSaving ? cancel : onClose}>
          {isRendering || isSaving ? text.prompts.cancel : text.help.close}
        </Button>
        {format === "handout" && (
          <Button aria-disabled={!canSave} onClick={() => onSave(true)}>
            {words.print}
          </Button>
        )}
        <Button tone="primary" aria-disabled={!canSave} onClick={() => onSave(false)}>
          {words.title}
        </Button>
      </footer>
      {printed !== undefined && <PrintFrame html={printed} />}
    </>
  );
}
