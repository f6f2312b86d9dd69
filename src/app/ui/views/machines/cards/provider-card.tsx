/** A managed control plane, with each component drawn once. */
import { use, type ReactNode } from "react";
import { useShallow } from "zustand/react/shallow";
import { text } from "../../../../i18n/text";
import { Lock } from "../../../core/components/glyphs";
import { OMIT_FROM_PICTURES } from "../../../core/components/picture-role";
import { useCluster } from "../../../core/scene/cluster-store";
import { isManaged, showProviderMachines, useHidesMasters } from "../../../core/settings/map-details";
import { select } from "../../../core/navigation/navigation";
import { MASTER_PARTS, type CardPlan } from "../layout/card-plans";
import { mastersOf, useInstance } from "../../loops/use-instance";
import { useTruth } from "../../shared/use-scene";
import { useCloudLeader } from "../wires/use-control-wires";
import { CardLines } from "./card-lines";
import { isStopped } from "./process-attributes";
import { ProcessBox } from "./process-box";
import { FigurePictureContext } from "../../shared/figure-picture";

function ProviderPart({ name, plan }: { readonly name: string; readonly plan: CardPlan }): ReactNode {
  const process = useInstance(name);
  return process && <ProcessBox process={process} rect={plan.parts.get(name)} form="names" isSummary />;
}

export function ProviderCard({ plan }: { readonly plan: CardPlan }): ReactNode {
  const truth = useTruth();
  const hasCloudLeader = useCloudLeader() !== undefined;
  const running = useCluster(
    useShallow((state) => {
      const all = mastersOf(state).flatMap(({ processes }) => processes);
      return MASTER_PARTS.filter((name) => !truth || all.some((one) => one.name === name && !isStopped(one)));
    }),
  );
  return (
    <section className="card machine" aria-label={text.stage.controlPlane} data-provider>
      {MASTER_PARTS.map((name) => (
        <ProviderPart key={name} name={name} plan={plan} />
      ))}
      <CardLines plan={plan} running={running} leadsCloud={hasCloudLeader} />
    </section>
  );
}

/** Names who runs a managed control plane. */
export function ProviderNote(): ReactNode {
  return (
    useCluster(isManaged) && (
      <span className="provider-note">
        <Lock size={15} /> {text.stage.managed}
      </span>
    )
  );
}

export function ProviderToggle(): ReactNode {
  const isHidden = useHidesMasters();
  const truth = useTruth();
  const isFigure = use(FigurePictureContext) !== null;
  const toggle = (): void => {
    select(null);
    showProviderMachines(isHidden);
  };
  return (
    useCluster(isManaged) &&
    truth &&
    !isFigure && (
      <button
        type="button"
        className="provider-toggle nopan"
        data-control="provider-machines"
        {...OMIT_FROM_PICTURES}
        onMouseDown={(event) => event.preventDefault()}
        onClick={toggle}
      >
        {isHidden ? text.stage.showMachines : text.stage.hideMachines}
      </button>
    )
  );
}
