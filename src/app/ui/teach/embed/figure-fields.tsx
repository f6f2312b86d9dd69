/** Edits a figure's view, theme and cluster. */
import type { ReactNode } from "react";
import { DEFAULT_VIEW, VIEWS, type ViewName } from "../../../../shared/contracts/views";
import { pathOfPlace, type InsidePlace } from "../../../../shared/contracts/components";
import { embedMessages } from "../../../i18n/embed";
import { text } from "../../../i18n/text";
import { Field, Select } from "../../core/components/field";
import { MAX_FIGURE_WORKERS, type Figure } from "../../core/navigation/figure-address";
import { MASTER_COUNTS } from "../../core/navigation/build-address";
import { useNavigation } from "../../core/navigation/navigation";

interface ChoiceProps<Value> {
  readonly label: string;
  readonly value: Value;
  readonly options: readonly (readonly [value: Value, label: string])[];
  readonly onChoose: (value: Value) => void;
}

function Choice<Value>({ label, value, options, onChoose }: ChoiceProps<Value>): ReactNode {
  return (
    <Field label={label}>
      <Select
        value={options.findIndex(([other]) => other === value)}
        onChange={({ target }) => {
          const option = options[target.selectedIndex];
          if (option) onChoose(option[0]);
        }}
      >
        {options.map(([, name], index) => (
          <option key={name} value={index}>
            {name}
          </option>
        ))}
      </Select>
    </Field>
  );
}

const WORKER_COUNTS = Array.from({ length: MAX_FIGURE_WORKERS }, (_, index) => index + 1);

export const LOOP_CHOICES = {
  replicaset: ["replicaset", "scheduler"],
  deployment: ["deployment", "replicaset", "scheduler"],
  service: ["replicaset", "scheduler", "endpointslice", "kube-proxy"],
  node: ["replicaset", "node", "scheduler"],
} as const satisfies Record<string, Figure["loops"]>;

function LoopsChoice({ figure, onChange }: Pick<FigureFieldsProps, "figure" | "onChange">): ReactNode {
  const { loops: label, loopChoices } = embedMessages();
  const shown = useNavigation(({ diagram }) => diagram.loops);
  const names = ["replicaset", "deployment", "service", "node"] as const;
  return (
    <Choice<Figure["loops"]>
      label={label}
      value={figure.loops}
      options={[
        ...(shown ? [[shown, loopChoices.shown] as const] : []),
        ...names.map((name) => [LOOP_CHOICES[name], loopChoices[name]] as const),
        [undefined, loopChoices.all],
      ]}
      onChoose={(loops) => onChange({ loops })}
    />
  );
}

const numbered = (counts: readonly number[]): readonly (readonly [number, string])[] =>
  counts.map((count) => [count, String(count)]);

interface FigureFieldsProps {
  readonly figure: Figure;
  /** The inside view that is open on the page. */
  readonly place: InsidePlace | undefined;
  readonly hasSession: boolean;
  readonly onChange: (change: Figure) => void;
  readonly onSession: (hasSession: boolean) => void;
}

export function FigureFields({
  figure,
  place,
  hasSession,
  onChange,
  onSession,
}: FigureFieldsProps): ReactNode {
  const words = embedMessages();
  const views = VIEWS.map((view) => [view, text.top.views[view]] as const);
  return (
    <div className="grid grid-cols-2 gap-x-2 gap-y-2.5">
      <Choice<ViewName | "inside" | undefined>
        label={text.top.view}
        value={figure.inside ? "inside" : figure.view?.view}
        options={place ? [["inside", pathOfPlace(place)] as const, ...views] : views}
        onChoose={(view) =>
          onChange(
            view === "inside" || view === undefined
              ? { inside: place, view: undefined }
              : { inside: undefined, view: { ...DEFAULT_VIEW, view } },
          )
        }
      />
      <Choice<Figure["theme"]>
        label={words.theme}
        value={figure.theme}
        options={[
          [undefined, words.themes.system],
          ["light", words.themes.light],
          ["dark", words.themes.dark],
        ]}
        onChoose={(theme) => onChange({ theme })}
      />
      <Choice
        label={words.cluster}
        value={hasSession}
        options={[
          [false, words.newCluster],
          [true, words.thisSession],
        ]}
        onChoose={onSession}
      />
      {!hasSession && (
        <div className="grid grid-cols-2 gap-x-2 gap-y-2.5">
          <Choice
            label={words.masters}
            value={figure.masters}
            options={numbered(MASTER_COUNTS)}
            onChoose={(masters) => onChange({ masters })}
          />
          <Choice
            label={words.workers}
            value={figure.workers}
            options={numbered(figure.controlPlane === "shared" ? [0, ...WORKER_COUNTS] : WORKER_COUNTS)}
            onChoose={(workers) => onChange({ workers })}
          />
        </div>
      )}
      {figure.view?.view === "loops" && <LoopsChoice figure={figure} onChange={onChange} />}
    </div>
  );
}
