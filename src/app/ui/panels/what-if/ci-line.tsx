/** Shows the `kubarium try` command that runs the same scenarios against manifests. */
import type { ReactNode } from "react";
import type { Question } from "../../../../engine/scenarios/questions";
import { attempt } from "../../core/actions/requests";
import { copyText } from "../../core/components/copy-text";
import { Card } from "../../core/components/card";
import { Button } from "../../core/components/button";
import { scenarioMessages } from "../../../i18n/scenarios";
import { toast } from "../../core/settings/ui-store";

/** The `kubarium try` flags for each question; undefined if the command does not support it. */
export const TRY_FLAGS: Readonly<Record<Question, string | undefined>> = {
  "lose worker": "--lose each",
  "lose zone": "--lose each-zone",
  "lose master": "--lose each-master",
  "freeze machine": undefined,
  "fill-disk machine": undefined,
  "drain worker": "--drain each",
  "lose-pod workload": "--lose each-pod",
  "restart workload": "--restart each",
};

const BASELINE = "kubarium-baseline.json";

/** The GitHub Actions command from docs/checking-manifests.md. */
const CI_COMMAND =
  "npx --yes --allow-git=root git+https://…/kubarium.git try k8s/ " +
  `--baseline ${BASELINE} --sarif kubarium.sarif --markdown "$GITHUB_STEP_SUMMARY"`;

export function CiLine({ flags }: { readonly flags: string }): ReactNode {
  const words = scenarioMessages();
  const args = `k8s/ ${flags} --write-baseline ${BASELINE}`;
  return (
    <>
      <Line hint={words.ciHint} line={`${CI_COMMAND} ${flags}`} />
      <Line hint={words.installedHint} line={`kubarium try ${args}`} />
      <Line hint={words.checkoutHint} line={`npm run -s try -- ${args}`} />
    </>
  );
}

function Line({ hint, line }: { readonly hint: string; readonly line: string }): ReactNode {
  const words = scenarioMessages();
  const copy = async (): Promise<void> => {
    await copyText(line);
    toast("info", words.copied, line);
  };
  return (
    <Card className="mt-[1em] flex flex-wrap items-center gap-[0.5em_1em] px-[1em] py-[0.7em]" data-ci-line>
      <p className="basis-full">{hint}</p>
      <code className="flex-[1_1_18em] text-smaller wrap-anywhere">{line}</code>
      <Button onClick={() => attempt(words.copy, copy())}>{words.copy}</Button>
    </Card>
  );
}
