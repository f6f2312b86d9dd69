/** Inputs for one value. Each passes the props of its `Field` on to the element that takes the text. */
import { ChevronDown, Minus, Plus } from "lucide-react";
import type { ComponentProps, ReactNode } from "react";
import { formMessages } from "../../../../i18n/forms";
import { imageChoices } from "../../../core/actions/images";
import { Button } from "../../../core/components/button";
import { Input } from "../../../core/components/field";
import { MenuItem } from "../../../core/components/menu";
import { MenuButton } from "../../../core/components/menu-button";
import { milliCpuOf } from "./quantity";

interface ControlProps extends Omit<ComponentProps<"input">, "onChange"> {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

export const TextControl = ({
  label: _label,
  onChange,
  className = "w-44",
  ...rest
}: ControlProps): ReactNode => (
  <Input
    {...rest}
    className={className}
    spellCheck={false}
    autoCapitalize="off"
    autoComplete="off"
    onChange={({ target }) => onChange(target.value)}
  />
);

export function CountControl(props: ControlProps): ReactNode {
  const { label, value, onChange } = props;
  const count = Number.parseInt(value, 10) || 0;
  const step = (by: number): void => onChange(`${count + by}${value.endsWith("%") ? "%" : ""}`);
  return (
    <span className="flex items-center gap-1">
      <Button icon label={formMessages().decrease(label)} disabled={count <= 0} onClick={() => step(-1)}>
        <Minus size={14} />
      </Button>
      <TextControl {...props} className="w-14 text-center" inputMode="numeric" />
      <Button icon label={formMessages().increase(label)} onClick={() => step(1)}>
        <Plus size={14} />
      </Button>
    </span>
  );
}

/** @param props.original the image before the edit, from which the next version is suggested */
export function ImageControl({
  original,
  ...props
}: ControlProps & { readonly original: string }): ReactNode {
  const { images, chooseImage } = formMessages();
  const samples = Object.entries(images).map(([value, note]) => ({ value, note }));
  const choices = new Map(
    [...samples.slice(0, 1), ...imageChoices({ images: [original] }), ...samples].map(({ value, note }) => [
      value,
      note,
    ]),
  );
  const trigger = (
    <Button icon label={chooseImage} data-images>
      <ChevronDown size={14} />
    </Button>
  );
  return (
    <span className="flex min-w-0 items-center gap-1">
      <TextControl {...props} className="w-48" />
      <MenuButton trigger={trigger} align="end">
        {[...choices].map(([image, note]) => (
          <MenuItem key={image} hint={note} onSelect={() => props.onChange(image)}>
            <span translate="no" className="mono">
              {image}
            </span>
          </MenuItem>
        ))}
      </MenuButton>
    </span>
  );
}

/** The slider's stops. The last ones exceed a default worker's 4 CPUs. */
const CPU_STOPS = [
  "",
  "50m",
  "100m",
  "250m",
  "500m",
  "1",
  "1500m",
  "2",
  "2500m",
  "3",
  "3500m",
  "4",
  "6",
  "8",
];

export function CpuControl(props: ControlProps): ReactNode {
  const { label, value, onChange } = props;
  const { slider, notSet } = formMessages();
  return (
    <span className="flex min-w-0 items-center gap-2">
      <input
        type="range"
        className="h-7 w-24 min-w-0 accent-gold"
        aria-label={slider(label)}
        aria-valuetext={value || notSet}
        max={CPU_STOPS.length - 1}
        value={Math.max(
          0,
          CPU_STOPS.findLastIndex((stop) => milliCpuOf(stop) <= milliCpuOf(value)),
        )}
        onChange={({ target }) => onChange(CPU_STOPS[target.valueAsNumber] ?? "")}
      />
      <TextControl {...props} className="w-20" />
    </span>
  );
}
