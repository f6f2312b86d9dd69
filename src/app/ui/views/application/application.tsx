/** The Application view: users, routes, Services and workloads, and what passes between them. */
import { memo, useEffect, useMemo, type ReactNode } from "react";
import { applicationMessages } from "../../../i18n/application";
import { objectsMessages } from "../../../i18n/objects";
import type { ApplicationGraph } from "../../../../scene/application/types";
import { Loading } from "../../core/components/loading";
import { OMIT_FROM_PICTURES } from "../../core/components/picture-role";
import { styleVars } from "../../core/components/style-vars";
import { useNavigation } from "../../core/navigation/navigation";
import { NamespaceSelect } from "../objects/namespace-select";
import { clearSelection } from "../selection/entity";
import { SelectionBar } from "../selection/selection-bar";
import { onArrowKey } from "../shared/arrow-keys";
import { Frame } from "../shared/kit/frame";
import { offerMermaid } from "../shared/mermaid-export";
import type { Drawing } from "./drawing";
import { planOf } from "./forms";
import { Headline } from "./headline";
import { applicationMermaid } from "./mermaid";
import { Picture } from "./picture";
import { Scaling } from "./scaling";
import { ScalingTools } from "./scaling-tools";
import { STYLE_SIZES } from "./sizes";
import { RequestsContext, useApplication, useDrawing } from "./use-application";
import "../objects/objects.css";
import "./application.css";

const SIZES = styleVars(STYLE_SIZES);

function Board({ drawing, namespace }: { readonly drawing: Drawing; readonly namespace: string }): ReactNode {
  const plan = useMemo(() => planOf(drawing), [drawing]);
  useEffect(() => offerMermaid(() => applicationMermaid(drawing)), [drawing]);
  return (
    <Frame
      forms={plan.forms}
      className="application"
      style={SIZES}
      role="group"
      aria-label={applicationMessages().graph(namespace)}
      onClick={({ target, currentTarget }) => target === currentTarget && clearSelection()}
      onKeyDownCapture={onArrowKey}
    >
      {(fit) => <Picture drawing={drawing} plan={plan} fit={fit} />}
    </Frame>
  );
}

const Content = memo(function Content({ graph }: { readonly graph: ApplicationGraph }): ReactNode {
  const drawing = useDrawing(graph);
  const showsScaling = useNavigation(({ diagram }) => diagram.showsScaling);
  const words = objectsMessages();
  if (drawing === undefined) return <Loading />;
  return (
    <>
      <div className="view-tools objects-tools" {...OMIT_FROM_PICTURES}>
        <NamespaceSelect {...graph} />
        <ScalingTools graph={graph} />
        {drawing.omitted > 0 && <span>{words.omitted(drawing.omitted)}</span>}
      </div>
      {showsScaling && !graph.forgotten ? (
        <Scaling />
      ) : drawing.entries.length + drawing.tiers.length > 0 ? (
        <>
          <Headline graph={graph} drawing={drawing} />
          <Board drawing={drawing} namespace={graph.namespace} />
        </>
      ) : (
        <p className="objects-note">{graph.forgotten ? words.forgotten : words.empty}</p>
      )}
      <div className="objects-selection">
        <SelectionBar />
      </div>
    </>
  );
});

export function Application(): ReactNode {
  const view = useApplication();
  if (view === undefined) return <Loading />;
  if (view instanceof Error) return <p className="objects-note">{view.message}</p>;
  return (
    <RequestsContext value={view}>
      <Content graph={view.graph} />
    </RequestsContext>
  );
}
