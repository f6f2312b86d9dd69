/** Buttons that change an exercise's sample objects, so that the controller has something to reconcile. */
import { useCallback, useState, type ReactNode } from "react";
import {
  SAMPLE_CONFIG_MAP,
  SAMPLE_SITE,
  samplePod,
  type ExerciseId,
} from "../../../../engine/controller-tests/exercises";
import { editorMessages } from "../../../i18n/controller-editor";
import type { Manifest } from "../../../../shared/kubernetes/controller-manifests";
import type { HttpRequestSpec } from "../../../worker/protocol/protocol";
import { MERGE, requestOrToast } from "../../core/actions/requests";
import { Button } from "../../core/components/button";
import { showTests } from "../../core/navigation/controller";
import { send } from "../../core/session/session-transport";
import { useQuery } from "../../core/scene/use-query";
import { Row } from "./parts";

interface StoredSample {
  readonly metadata: { readonly deletionTimestamp?: string };
  readonly spec?: { readonly replicas?: number };
  readonly data?: { readonly color?: string };
}

const COLORS = ["blue", "green", "red"];
const POLL_LAG_MS = 1000;

/** @param id a trace subject, such as `configmaps/default/settings` */
function useStored(id: string): StoredSample | undefined {
  const query = useCallback(
    (at?: number) => send({ t: "inspect", target: { kind: "object", id }, ...(at && { at }) }),
    [id],
  );
  const result = useQuery(query);
  // The API server has validated the object against its schema.
  return result instanceof Error ? undefined : ((result?.object ?? undefined) as StoredSample | undefined);
}

const collectionOf = ({ apiVersion, kind }: Manifest): string =>
  `/${apiVersion === "v1" ? "api" : "apis"}/${apiVersion}/namespaces/default/${kind.toLowerCase()}s`;

function write(method: HttpRequestSpec["method"], sample: Manifest, body: unknown = {}): Promise<unknown> {
  showTests(false);
  const path = collectionOf(sample) + (method === "POST" ? "" : `/${sample.metadata.name}`);
  return requestOrToast(sample.kind, { method, path, body, ...(method === "PATCH" && { headers: MERGE }) });
}

interface SampleProps {
  readonly sample: Manifest;
  readonly stored: StoredSample | undefined;
  readonly children: ReactNode;
}

function Sample({ sample, stored, children }: SampleProps): ReactNode {
  const { create, remove, deleting } = editorMessages().controls;
  return (
    <Row>
      <span>
        {sample.kind} <b>{sample.metadata.name}</b>
      </span>
      {stored && (stored.metadata.deletionTimestamp ? <span>{deleting}</span> : children)}
      <Button onClick={() => void (stored ? write("DELETE", sample) : write("POST", sample, sample))}>
        {stored ? remove : create}
      </Button>
    </Row>
  );
}

function SiteControls(): ReactNode {
  const stored = useStored(`sites.kubarium.dev/default/${SAMPLE_SITE.metadata.name}`);
  // Quick clicks add up, since the stored object is polled and lags behind.
  const [pending, setPending] = useState<{ readonly replicas: number }>();
  const replicas = (pending ?? stored?.spec)?.replicas ?? 0;
  const scale = (by: number): void => {
    const spec = { replicas: Math.max(0, replicas + by) };
    setPending(spec);
    const settle = (): void => setPending((newest) => (newest === spec ? undefined : newest));
    void write("PATCH", SAMPLE_SITE, { spec }).then(() => setTimeout(settle, POLL_LAG_MS));
  };
  const { fewer, more } = editorMessages().controls;
  return (
    <Sample sample={SAMPLE_SITE} stored={stored}>
      <Button label={fewer} onClick={() => scale(-1)}>
        −
      </Button>
      <output>{replicas}</output>
      <Button label={more} onClick={() => scale(1)}>
        +
      </Button>
    </Sample>
  );
}

function SchedulerControls(): ReactNode {
  const pod = samplePod("");
  const add = (): void => void write("POST", pod, { ...pod, metadata: { generateName: "app-" } });
  return <Button onClick={add}>{editorMessages().controls.addPod}</Button>;
}

function MirrorControls(): ReactNode {
  const stored = useStored(`configmaps/default/${SAMPLE_CONFIG_MAP.metadata.name}`);
  const current = stored?.data?.color;
  const color = COLORS[(COLORS.indexOf(current ?? "") + 1) % COLORS.length];
  return (
    <Sample sample={SAMPLE_CONFIG_MAP} stored={stored}>
      <code>{current}</code>
      <Button onClick={() => void write("PATCH", SAMPLE_CONFIG_MAP, { data: { color } })}>
        {editorMessages().controls.change}
      </Button>
    </Sample>
  );
}

const CONTROLS = { site: SiteControls, scheduler: SchedulerControls, mirror: MirrorControls };

export function SampleControls({ exercise }: { readonly exercise: ExerciseId }): ReactNode {
  const Controls = CONTROLS[exercise];
  return <Controls />;
}
