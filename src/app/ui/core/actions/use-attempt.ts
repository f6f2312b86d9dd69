import { useState } from "react";
import { attempt } from "./requests";

interface ButtonProps {
  readonly "aria-disabled": boolean;
  readonly onClick: () => void;
}

/** The props of a button whose work takes a while. It ignores presses meanwhile, and reports a failure. */
export function useAttempt(label: string, work: () => Promise<void>): ButtonProps {
  const [isBusy, setBusy] = useState(false);
  const onClick = (): void => {
    if (isBusy) return;
    setBusy(true);
    attempt(
      label,
      work().finally(() => setBusy(false)),
    );
  };
  return { "aria-disabled": isBusy, onClick };
}
