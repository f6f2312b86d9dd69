/** The Export dialog: chooses a source, a format and a theme, and previews the steps. */
import { useEffect, useId, useRef, useState, type ReactNode } from "react";
import { exportMessages } from "../../../i18n/exporting";
import { text } from "../../../i18n/text";
import { Button } from "../../core/components/button";
import { ModalDialog } from "../../core/components/dialog";
import { download } from "../../core/components/download";
import { Checkbox } from "../../core/components/field";
import { useCluster } from "../../core/scene/cluster-store";
import { useMermaid } from "../../views/shared/mermaid-export";
import { closeLayer, isLayerOpen, useViewName } from "../../core/navigation/navigation";
import { isDiagram, type LayerOf } from "../../core/navigation/layers";
import { useUi, type Theme } from "../../core/settings/ui-store";
import { BlobImage, CurrentViewExport } from "./current-view";
import { encodeSlides, exportFileName } from "./encode";
import { encodeHandout } from "./handout";
import { hasTour } from "./sources";
import { FORMATS, SOURCES, type ExportFormat, type ExportSource, type Slide } from "./types";
import { messageOf, useSlides, type Capture } from "./use-slides";

/** The size is fixed, so that nothing moves while the previews arrive. */
const DIALOG = "top-[4dvh] flex h-[min(92dvh,780px)] w-[1040px] flex-col gap-3 px-5 py-4";
const PREVIEW = "aspect-video w-full rounded-md border border-line2 in-data-[chosen=false]:opacity-30";

type Source = ExportSource | "view";
type Format = ExportFormat | "handout" | "picture" | "mermaid";

const THEMES: readonly Theme[] = ["light", "dark"];

const close = (): void => closeLayer("export");

interface OptionsProps<T extends string> {
  readonly label: string;
  readonly values: readonly T[];
  readonly labels: Readonly<Record<T, string>>;
  readonly value: T;
  readonly onChange: (value: T) => void;
}

function Options<T extends string>({ label, values, labels, value, onChange }: OptionsProps<T>): ReactNode {
  const name = useId();
  return (
    <fieldset className="flex flex-wrap gap-x-3.5">
      <legend className="font-semibold">{label}</legend>
      {values.map((one) => (
        <label key={one} className="flex min-h-7.5 items-center gap-1.5">
          <input type="radio" name={name} checked={one === value} onChange={() => onChange(one)} />
          {labels[one]}
        </label>
      ))}
    </fieldset>
  );
}

interface PreviewProps {
  readonly slide: Slide;
  readonly number: number;
  readonly isChosen: boolean;
  readonly onToggle: () => void;
}

function Preview({
  slide: { picture, caption, title },
  number,
  isChosen,
  onToggle,
}: PreviewProps): ReactNode {
  const label = title && title !== caption.sentence ? `${title}: ${caption.sentence}` : caption.sentence;
  return (
    <li data-export-step={number} data-chosen={isChosen}>
      <label className="flex cursor-pointer flex-wrap items-center gap-x-2 gap-y-1.5">
        <BlobImage className={PREVIEW} blob={picture} />
        <Checkbox checked={isChosen} onChange={onToggle} />
        <span className="w-0 flex-1 truncate" title={label}>
          {number}. {label}
        </span>
      </label>
    </li>
  );
}

interface Saving {
  readonly save: (name: string, encode: (signal: AbortSignal) => Promise<Blob>) => void;
  readonly cancel: () => void;
  readonly isSaving: boolean;
  /** The name of the file that was saved last. */
  readonly saved?: string;
  readonly error?: string;
}

/** Encodes and downloads the file. Unmounting cancels that. */
function useSaving(): Saving {
  const [state, setState] = useState<Omit<Saving, "save" | "cancel">>({ isSaving: false });
  const controller = useRef<AbortController>(undefined);
  useEffect(() => () => controller.current?.abort(), []);
  const save: Saving["save"] = (saved, encode) => {
    const { signal } = (controller.current = new AbortController());
    setState({ isSaving: true });
    encode(signal).then(
      (file) => {
        if (!signal.aborted) download(saved, file);
        setState({ isSaving: false, ...(!signal.aborted && { saved }) });
      },
      (error: unknown) => setState({ isSaving: false, ...(!signal.aborted && { error: messageOf(error) }) }),
    );
  };
  return { ...state, save, cancel: () => controller.current?.abort() };
}

function statusOf(
  { slides, count, isDone, plan }: Capture,
  chosen: number,
  saved: string | undefined,
): string {
  const words = exportMessages();
  if (!isDone) return words.rendering(Math.min(slides.length + 1, count ?? Infinity), count);
  const omitted = plan?.omitted ? ` ${words.leftOut(plan.omitted)}` : "";
  return words.chosen(chosen, slides.length) + omitted + (saved ? ` ${words.exported(saved)}` : "");
}

interface StepsProps {
  readonly source: ExportSource;
  readonly format: ExportFormat | "handout";
  readonly theme: Theme;
}

function Steps({ source, format, theme }: StepsProps): ReactNode {
  const words = exportMessages();
  const capture = useSlides(source, theme);
  const { slides, count, isDone, plan } = capture;
  const { save, cancel, isSaving, saved, error = capture.error } = useSaving();
  const [unticked, setUnticked] = useState<readonly number[]>([]);
  const toggle = (at: number): void =>
    setUnticked(unticked.includes(at) ? unticked.filter((one) => one !== at) : [...unticked, at]);
  const chosen = slides.filter((_, at) => !unticked.includes(at));
  const isRendering = !isDone && capture.error === undefined;
  const canSave = isDone && chosen.length > 0 && !isSaving;
  const onSave = (): void => {
    if (!canSave || !plan) return;
    if (format !== "handout")
      save(exportFileName(plan.title, format), (signal) => encodeSlides(chosen, format, plan.title, signal));
    else if ("beats" in plan) save("kubarium-handout.html", () => encodeHandout(plan, slides, chosen));
  };
  const pending = isRendering ? Math.max(0, (count ?? slides.length + 1) - slides.length) : 0;
  return (
    <>
      <div className="min-h-30 flex-1 overflow-auto rounded-[10px] bg-bg p-3">
        {error !== undefined && (
          <p role="alert" className="px-3 py-6 text-center text-[15px]">
            {error}
          </p>
        )}
        {capture.failures?.map((failure, at) => (
          <p key={at} role="alert" data-export-failure className="pb-3 text-bad">
            {failure}
          </p>
        ))}
        <ol
          className="grid grid-cols-[repeat(auto-fill,minmax(min(100%,280px),1fr))] gap-3"
          aria-label={words.steps}
          aria-busy={isRendering}
        >
          {slides.map((slide, at) => (
            <Preview
              key={at}
              slide={slide}
              number={at + 1}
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
          {isSaving ? words.writing : !capture.error && statusOf(capture, chosen.length, saved)}
        </output>
        {(isRendering || isSaving) && (
          <progress aria-label={words.title} value={!count || isSaving ? undefined : slides.length / count} />
        )}
        <Button onClick={isSaving ? cancel : close}>
          {isRendering || isSaving ? text.prompts.cancel : text.help.close}
        </Button>
        <Button tone="primary" aria-disabled={!canSave} onClick={onSave}>
          {words.title}
        </Button>
      </footer>
    </>
  );
}

function defaultSource(hasPicture: boolean): Source {
  if (isLayerOpen("deck") || isLayerOpen("moment")) return "deck";
  if (hasTour()) return "tour";
  return useCluster.getState().clock.marks.length > 0 || !hasPicture ? "story" : "view";
}

function formatsOf(source: Source, hasMermaid: boolean): readonly [Format, ...Format[]] {
  if (source === "view") return hasMermaid ? ["picture", "mermaid"] : ["picture"];
  return source === "story" ? [...FORMATS, "handout"] : FORMATS;
}

export function ExportDialog(layer: LayerOf<"export">): ReactNode {
  const words = exportMessages();
  const view = useViewName();
  const hasPicture = view === "inside" || isDiagram(view);
  const hasMermaid = useMermaid((state) => state.toMermaid !== null);
  const sources: readonly Source[] = hasPicture ? ["view", ...SOURCES] : SOURCES;
  const [source, setSource] = useState<Source>(() => layer.source ?? defaultSource(hasPicture));
  const [chosenFormat, setFormat] = useState<Format>("pptx");
  const formats = formatsOf(source, hasMermaid);
  const format = formats.includes(chosenFormat) ? chosenFormat : formats[0];
  const [theme, setTheme] = useState(useUi((state) => state.theme));
  return (
    <ModalDialog title={words.title} onClose={close} className={DIALOG} data-export>
      <div className="flex flex-wrap gap-x-8 gap-y-1.5 accent-gold">
        <Options
          label={words.source}
          values={sources}
          labels={words.sources}
          value={source}
          onChange={setSource}
        />
        <Options
          label={words.format}
          values={formats}
          labels={words.formats}
          value={format}
          onChange={setFormat}
        />
        {source !== "view" && format !== "handout" && (
          <Options
            label={words.theme}
            values={THEMES}
            labels={words.themes}
            value={theme}
            onChange={setTheme}
          />
        )}
        <p className="w-full text-mut">{words.formatHints[format]}</p>
      </div>
      {source === "view" || format === "picture" || format === "mermaid" ? (
        <CurrentViewExport key={format} isMermaid={format === "mermaid"} />
      ) : (
        <Steps key={source} source={source} format={format} theme={format === "handout" ? "light" : theme} />
      )}
    </ModalDialog>
  );
}
