/** Renders the dialogs of the navigation stack, in its order. Prompts and confirmations are in `InputLayers`. */
import { Fragment, type ComponentType, type ReactNode } from "react";
import { lazyComponent } from "../components/lazy-component";
import { Loading } from "../components/loading";
import { preloadable } from "../components/preloadable";
import { useNavigation } from "../store/navigation";
import type { LayerName, LayerOf } from "../store/navigation/layers";
import { overlay } from "./lazy-parts";

/** Each dialog receives its layer as props. */
const DIALOGS: { readonly [Name in LayerName]?: ComponentType<LayerOf<Name>> } = {
  help: lazyComponent(() => import("../help/help-overlay").then((m) => m.HelpOverlay)),
  palette: preloadable(() => import("./search").then((m) => m.CommandPalette), <Loading floating />),
  progress: lazyComponent(() => import("../lessons/my-progress").then((m) => m.MyProgress)),
  homework: preloadable(
    () => import("../homework/homework-dialog").then((m) => m.HomeworkDialog),
    <Loading floating />,
  ),
  share: lazyComponent(() => import("../persistence/share-dialog").then((m) => m.ShareDialog)),
  export: lazyComponent(() => import("../export/entry").then((m) => m.loadDialog())),
  embed: lazyComponent(() => import("../embed/embed-dialog").then((m) => m.EmbedDialog)),
  connect: lazyComponent(() => import("./connect-dialog").then((m) => m.ConnectDialog)),
  "new-cluster": lazyComponent(() => import("./new-cluster-form").then((m) => m.NewClusterDialog)),
  import: lazyComponent(() => import("../persistence/import-progress").then((m) => m.DumpImportProgress)),
  sandbox: lazyComponent(() => import("./sandbox-dialog").then((m) => m.SandboxDialog)),
  request: lazyComponent(() => import("../tour/request/request-form").then((m) => m.RequestForm)),
};

function renderDialog<Name extends LayerName>(name: Name, layer: LayerOf<Name>): ReactNode {
  const Dialog: ComponentType<LayerOf<Name>> | undefined = DIALOGS[name];
  return Dialog && <Fragment key={name}>{overlay(<Dialog {...layer} />)}</Fragment>;
}

export const Overlays = (): ReactNode =>
  useNavigation((state) => state.layers).map((layer) => renderDialog(layer.name, layer));
