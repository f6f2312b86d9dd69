/** Asks before a button of an incident does what cannot be undone. */
import { closeLayer, openLayer } from "../../../core/navigation/navigation";

/** @param consequence undefined if nothing is lost, so that `work` runs at once */
export function confirmButton(
  subject: string,
  label: string,
  consequence: string | undefined,
  work: () => void,
): void {
  if (consequence === undefined) return work();
  const confirm = (): void => {
    closeLayer("confirmation");
    work();
  };
  openLayer({ name: "confirmation", subject, label, confirm, hint: consequence });
}
