/** The picture of a Helm release: its revisions, above its workloads. */
import { useCallback, useState, type ReactNode } from "react";
import type { ReleaseObject, ReleaseView } from "../../../../../scene/release/types";
import type { HiddenKind } from "../../../../../shared/contracts/views";
import { objectsMessages } from "../../../../i18n/objects";
import { Loading } from "../../../core/components/loading";
import { OMIT_FROM_PICTURES } from "../../../core/components/picture-role";
import { entityMark } from "../../../core/navigation/entity-mark";
import { useNavigation } from "../../../core/navigation/navigation";
import { currentScene, sceneOf, type ClusterState } from "../../../core/scene/cluster-store";
import { useConcealsLinks } from "../../../core/scene/concealed-links";
import { useQuery } from "../../../core/scene/use-query";
import { sendToWorker } from "../../../core/session/worker-connection";
import { SelectionBar } from "../../selection/selection-bar";
import { onArrowKey } from "../../shared/arrow-keys";
import { Card } from "../../shared/kit/card";
import { useResultBefore } from "../../shared/kit/changes";
import { Frame } from "../../shared/kit/frame";
import { MeasuredArrows } from "../../shared/kit/measured-arrows";
import { Name } from "../../shared/kit/text";
import { useIsOnSlide } from "../../shared/on-slide";
import { usePointedNames } from "../../shared/pointed-names";
import { releaseRequest } from "./query";
import "./release.css";
import { useReleaseButton } from "./release-button";
import { Revisions } from "./revisions";
import { route } from "./route";
import { formsOf, stripOf } from "./strip";
import { Workloads } from "./workloads";

const MAX_ROWS = { slide: 4, page: 6 };
const NONE: readonly HiddenKind[] = [];

/** A missing object and a changed replica count are causes, which an open question or incident keeps to itself. */
const withoutCauses = (objects: readonly ReleaseObject[]): readonly ReleaseObject[] =>
  objects.filter(({ mark }) => mark !== "").map(({ declaredReplicas: _declared, ...object }) => object);

function Heading({
  view,
  namesSecrets,
}: {
  readonly view: ReleaseView;
  readonly namesSecrets: boolean;
}): ReactNode {
  const [namespace = "", name = ""] = view.release.split("/");
  const words = objectsMessages().release;
  const [first, last] = [view.revisions[0], view.revisions.at(-1)];
  return (
    <>
      <span className="release-title">
        <small>{words.title}</small> <Name name={name} />{" "}
        {namespace !== "default" && <small>{words.inNamespace(namespace)}</small>}
      </span>
      {namesSecrets && first && last && (
        <small>
          {first === last ? "Secret" : "Secrets"} <code>{first.secret}</code>
          {first !== last && (
            <>
              {" "}
              {words.to} <code>v{last.version}</code>
            </>
          )}
        </small>
      )}
      {view.omittedRevisions > 0 && <small>{words.older(view.omittedRevisions)}</small>}
    </>
  );
}

function Picture({
  view,
  before,
}: {
  readonly view: ReleaseView;
  readonly before: ReleaseView | undefined;
}): ReactNode {
  const [isOnSlide, conceals] = [useIsOnSlide(), useConcealsLinks()];
  const [showsAll, setShowsAll] = useState(false);
  const hidden = useNavigation(({ diagram }) => diagram.hiddenKinds) ?? NONE;
  const selected = useNavigation(({ selected: one }) => (one ? entityMark(one.kind, one.id) : ""));
  const [numbers, secrets, paths] = [
    usePointedNames("revision"),
    usePointedNames("secret"),
    usePointedNames("setting"),
  ];
  const versions = view.revisions
    .filter(
      ({ version, secret, mark }) =>
        mark === selected || numbers.includes(`${version}`) || secrets.some((one) => one.endsWith(secret)),
    )
    .map(({ version }) => version);
  const maxRows = showsAll ? Infinity : MAX_ROWS[isOnSlide ? "slide" : "page"];
  const strip = stripOf(view, { maxRows, versions, paths, conceals });
  const objects = (conceals ? withoutCauses(view.objects) : view.objects).filter(
    ({ kind }) => !hidden.some((one) => one === "workloads" || one === kind.toLowerCase()),
  );
  const words = objectsMessages().release;
  return (
    <Frame
      className="release"
      forms={formsOf(view.revisions.length)}
      subject={`${view.revisions.at(-1)?.version} ${showsAll} ${hidden.join()}`}
      role="group"
      aria-label={`${words.kind} ${view.release}`}
      data-release={view.release}
      onKeyDownCapture={onArrowKey}
    >
      <div className="release-heading">
        <Heading view={view} namesSecrets={!hidden.includes("secret")} />
        {(strip.omittedRows > 0 || showsAll) && (
          <button
            type="button"
            data-control="more-values"
            aria-expanded={showsAll}
            onClick={() => setShowsAll(!showsAll)}
          >
            {showsAll ? words.fewerValues(strip.omittedRows) : words.moreValues(strip.omittedRows)}
          </button>
        )}
      </div>
      <Revisions strip={strip} before={before} selected={selected} />
      {objects.length > 0 && <Workloads objects={objects} applied={view.applied} />}
      <MeasuredArrows route={route} />
    </Frame>
  );
}

function absenceText({ release, forgotten, otherNamespaces }: ReleaseView): string {
  const [namespace = "", name = ""] = release.split("/");
  const words = objectsMessages();
  if (forgotten) return words.forgotten;
  const elsewhere = otherNamespaces.length > 0 ? ` ${words.release.elsewhere(otherNamespaces)}` : "";
  return words.release.none(name, namespace) + elsewhere;
}

const workloadsOf = (state: ClusterState): readonly unknown[] => [sceneOf(state)?.workloads];

export function Release({ release }: { readonly release: string }): ReactNode {
  const secrets = usePointedNames("secret");
  const back = useReleaseButton(release, "close");
  const before = useResultBefore(
    useCallback((at, signal) => sendToWorker(releaseRequest(release, at), signal), [release]),
  );
  const view = useQuery(
    useCallback(
      // The simulation can be slightly ahead of the displayed frame, from which the pods are drawn.
      (at, signal) => sendToWorker(releaseRequest(release, at ?? currentScene()?.time, secrets), signal),
      [release, secrets],
    ),
    workloadsOf,
  );
  return (
    <>
      <div className="view-tools objects-tools" {...OMIT_FROM_PICTURES}>
        <button type="button" data-control="all-objects" {...back}>
          <span aria-hidden>← </span>
          {objectsMessages().release.back}
        </button>
      </div>
      {view === undefined ? (
        <Loading />
      ) : view instanceof Error || view.revisions.length === 0 ? (
        <Card as="p" className="release-absent" isInactive>
          {view instanceof Error ? view.message : absenceText(view)}
        </Card>
      ) : (
        <Picture view={view} before={before?.forgotten ? undefined : before} />
      )}
      <div className="objects-selection">
        <SelectionBar />
      </div>
    </>
  );
}
