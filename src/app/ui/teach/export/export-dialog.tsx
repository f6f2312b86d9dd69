/** The Export dialog: chooses a source, a format and a theme, and previews the steps. */
import { useId, useState, type ReactNode } from "react";
import { exportMessages } from "../../../i18n/exporting";
import { ModalDialog } from "../../core/components/dialog";
import { Checkbox } from "../../core/components/field";
import { HostedPageField } from "../../core/components/hosted-page-field";
import { hostedPage, hostedPageEntered, needsHostedPage } from "../../core/settings/hosted-page";
import { useMermaid } from "../../views/shared/mermaid-export";
import { closeLayer, isLayerOpen, useViewName } from "../../core/navigation/navigation";
import { isDiagram, type LayerOf } from "../../core/navigation/layers";
import { useCluster } from "../../core/scene/cluster-store";
import { useUi, type Theme } from "../../core/settings/ui-store";
import { CurrentViewExport } from "./current-view";
import { DEFAULT_CONTENTS, type HandoutContents } from "./handout-sections";
import { hasStory, hasTour } from "./sources";
import { Steps } from "./step-previews";
import { FORMATS, SOURCES, type ExportFormat, type ExportSource } from "./types";

/** The size is fixed, so that nothing moves while the previews arrive. */
const DIALOG = "top-[4dvh] flex h-[min(92dvh,780px)] w-[1040px] flex-col gap-3 px-5 py-4";

type Source = ExportSource | "view";
type Format = ExportFormat | "handout" | "picture" | "mermaid";

const THEMES: readonly Theme[] = ["light", "dark"];
const CONTENTS: readonly (keyof HandoutContents)[] = ["answers", "notes"];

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

interface ContentsProps {
  readonly value: HandoutContents;
  readonly onChange: (value: HandoutContents) => void;
}

function Contents({ value, onChange }: ContentsProps): ReactNode {
  const words = exportMessages();
  return (
    <fieldset className="flex flex-wrap gap-x-3.5">
      <legend className="font-semibold">{words.include}</legend>
      {CONTENTS.map((name) => (
        <label key={name} className="flex min-h-7.5 items-center gap-1.5">
          <Checkbox checked={value[name]} onChange={() => onChange({ ...value, [name]: !value[name] })} />
          {words.contents[name]}
        </label>
      ))}
    </fieldset>
  );
}

/** Links to lessons and sessions need a page that students can reach. */
const LinkTarget = (): ReactNode =>
  needsHostedPage() && <HostedPageField initial={hostedPage()} onEnter={hostedPageEntered} />;

function defaultSource(hasPicture: boolean): Source {
  if (isLayerOpen("deck") || isLayerOpen("moment")) return "deck";
  if (hasTour()) return "tour";
  return hasStory() || !hasPicture ? "story" : "view";
}

function formatsOf(source: Source, hasMermaid: boolean): readonly [Format, ...Format[]] {
  if (source === "view") return hasMermaid ? ["picture", "mermaid"] : ["picture"];
  return source === "tour" ? FORMATS : [...FORMATS, "handout"];
}

export function ExportDialog(layer: LayerOf<"export">): ReactNode {
  const words = exportMessages();
  const view = useViewName();
  const hasPicture = view === "inside" || isDiagram(view);
  const hasMermaid = useMermaid((state) => state.toMermaid !== null);
  const sources: readonly Source[] = hasPicture ? ["view", ...SOURCES] : SOURCES;
  const [source, setSource] = useState<Source>(() => layer.source ?? defaultSource(hasPicture));
  const [chosenFormat, setFormat] = useState<Format>(layer.format ?? "pptx");
  const formats = formatsOf(source, hasMermaid);
  const format = formats.includes(chosenFormat) ? chosenFormat : formats[0];
  const [theme, setTheme] = useState(useUi((state) => state.theme));
  const [contents, setContents] = useState(DEFAULT_CONTENTS);
  // Only a deck's pictures do not come from the cluster on the stage.
  const session = useCluster((state) => (source === "deck" ? 0 : state.session));
  const isDeckHandout = source === "deck" && format === "handout";
  const deckHint = contents.answers ? words.deckHandoutHint : words.openQuestionsHint;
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
        {(format === "handout" || (source === "deck" && format === "pptx")) && <LinkTarget />}
        {isDeckHandout && <Contents value={contents} onChange={setContents} />}
        <p className="w-full text-mut">
          {isDeckHandout ? deckHint : words.formatHints[format]}
          {isDeckHandout && !("CSSMarginRule" in window) && ` ${words.noPageNumbers}`}
        </p>
      </div>
      {source === "view" || format === "picture" || format === "mermaid" ? (
        <CurrentViewExport key={`${format} ${session}`} isMermaid={format === "mermaid"} />
      ) : (
        <Steps
          key={`${source} ${isDeckHandout} ${session}`}
          source={source}
          format={format}
          contents={contents}
          theme={format === "handout" ? "light" : theme}
          onClose={close}
        />
      )}
    </ModalDialog>
  );
}
