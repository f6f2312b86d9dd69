/** Screens that a student sees while there is no cluster to follow. */
import { clsx } from "clsx";
import { useState, type ReactNode } from "react";
import { Button } from "../../core/components/button";
import { Field, Input } from "../../core/components/field";
import { enterCode, useAdmission } from "./admission";
import { Logo } from "../../core/components/glyphs";
import { useCluster } from "../../core/scene/cluster-store";
import { beginAlone, useClassTime, useStudent } from "./student";
import { classroomMessages } from "./messages";

interface SheetProps {
  readonly title: string;
  readonly hint: string;
  readonly children?: ReactNode;
}

const Sheet = ({ title, hint, children }: SheetProps): ReactNode => (
  <main
    className={clsx(
      "grid h-full flex-1 place-content-center",
      "justify-items-center gap-4.5 p-6 text-center [&>svg]:size-18",
    )}
  >
    <Logo />
    <div role="status">
      <h1 className="mb-2 text-xl sm:text-huge font-semibold text-balance">{title}</h1>
      <p className="mx-auto max-w-[34em] text-lg/normal text-pretty text-mut">{hint}</p>
    </div>
    {children}
  </main>
);

export function Waiting(): ReactNode {
  const connected = useStudent((state) => state.connected);
  const { waiting, waitingHint, seeking, seekingHint } = classroomMessages();
  return connected ? (
    <Sheet title={waiting} hint={waitingHint} />
  ) : (
    <Sheet title={seeking} hint={seekingHint} />
  );
}

/** Shown to a device that has opened the class's address without its key. */
export function CodeForm(): ReactNode {
  const error = useAdmission((state) => state.error);
  const [code, setCode] = useState("");
  const { title, hint, label, join, errors } = classroomMessages().codeForm;
  return (
    <Sheet title={title} hint={hint}>
      <form
        className="grid w-64 gap-3 text-left text-lg [&_[role=alert]]:text-md"
        onSubmit={(event) => {
          event.preventDefault();
          void enterCode(code);
        }}
      >
        <Field label={label} layout="stacked" error={error && errors[error]}>
          <Input
            className="h-12! text-center text-xl!"
            value={code}
            onChange={({ target }) => setCode(target.value)}
            // oxlint-disable-next-line jsx-a11y/no-autofocus -- the code is all that this page asks for.
            autoFocus
            inputMode="numeric"
            autoComplete="off"
            required
          />
        </Field>
        <Button type="submit" tone="primary" className="h-11! justify-center text-lg!">
          {join}
        </Button>
      </form>
    </Sheet>
  );
}

/** The percentage of the class's time that this device has replayed. */
function useReplayPercent(): number {
  const reached = useCluster((state) => state.reached);
  const time = useClassTime((state) => state.time);
  return time === 0 ? 0 : Math.min(100, Math.round((reached / time) * 100));
}

function ReplayProgress({ label }: { readonly label: string }): ReactNode {
  const share = useReplayPercent();
  return (
    <div
      className="h-2 w-[min(420px,76vw)] overflow-hidden rounded-sm bg-line2"
      role="progressbar"
      aria-label={label}
      aria-valuenow={share}
      aria-valuemin={0}
      aria-valuemax={100}
    >
      {/* Progress updates once a second. The transition smooths it. */}
      <i
        className="block h-full rounded-sm bg-gold transition-[width] duration-1000 ease-linear"
        style={{ width: `${share}%` }}
      />
    </div>
  );
}

/** Shown while a late joiner replays the history. Screen readers can query the progress. */
export function CatchingUp(): ReactNode {
  const { catchingUp, catchingUpHint } = classroomMessages();
  return (
    <Sheet title={catchingUp} hint={catchingUpHint}>
      <ReplayProgress label={catchingUp} />
    </Sheet>
  );
}

/** Stands in for the picture of a slide that was not prepared. */
export function PictureProgress(): ReactNode {
  const { loadingPicture } = classroomMessages();
  return (
    <div className="loading flex-col gap-3 before:hidden">
      {loadingPicture}
      <ReplayProgress label={loadingPicture} />
    </div>
  );
}

/** Shown while the teacher's cluster is not shared: a twin, or one with secret values. */
export function PrivateClusterNote(): ReactNode {
  const { keptBack, keptBackHint } = classroomMessages();
  return <Sheet title={keptBack} hint={keptBackHint} />;
}

/** Shown when this build cannot replay the class's cluster. */
export function OtherBuild(): ReactNode {
  const { otherBuild, otherBuildHint, goAlone } = classroomMessages();
  return (
    <Sheet title={otherBuild} hint={otherBuildHint}>
      <Button tone="primary" onClick={beginAlone}>
        {goAlone}
      </Button>
    </Sheet>
  );
}
