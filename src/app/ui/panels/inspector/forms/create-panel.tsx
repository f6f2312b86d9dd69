/** The panel of **Add…**: the list of kinds, then the form for the chosen one. */
import { ArrowLeft } from "lucide-react";
import { useEffect, useRef, useState, type ReactNode } from "react";
import { useShallow } from "zustand/shallow";
import { inspectorMessages } from "../../../../i18n/inspector";
import { formMessages } from "../../../../i18n/forms";
import { text } from "../../../../i18n/text";
import type { Inspection } from "../../../../worker/protocol/protocol";
import { Button, CloseButton } from "../../../core/components/button";
import { Field, GroupLabel, Select } from "../../../core/components/field";
import { currentScene, listsOf, sceneOf, useCluster } from "../../../core/scene/cluster-store";
import { closeLayer, getLayer, openLayer } from "../../../core/navigation/navigation";
import type { CreatableKind, LayerOf } from "../../../core/navigation/layers";
import { toast } from "../../../core/settings/ui-store";
import { useInspection } from "../../../core/scene/use-inspection";
import { TestRunNote } from "../test-run-note";
import { createLine } from "./create-command";
import { CREATE_FORMS } from "./create-forms";
import { discardDraft, NO_DRAFT, useDrafts } from "./drafts";
import { DeletedNote } from "./edit-form";
import { applyValues } from "./fields";
import { FieldsForm } from "./fields-form";
import { textAt } from "./object-path";
import { SampleApp } from "./sample-app";
import "../inspector.css";

const SECTIONS = [
  ["workloads", ["Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob", "Pod"]],
  ["networking", ["Service", "Ingress", "NetworkPolicy"]],
  ["availability", ["HorizontalPodAutoscaler", "PodDisruptionBudget"]],
  ["configuration", ["ConfigMap", "Secret"]],
] as const;

function KindList(): ReactNode {
  const { sections, kinds } = formMessages();
  return SECTIONS.map(([section, members]) => (
    <section key={section} className="mb-2 grid">
      <GroupLabel>{sections[section]}</GroupLabel>
      {members.map((kind) => (
        <button
          key={kind}
          type="button"
          className="-mx-2 rounded-md px-2 py-1 text-left hover:bg-card2"
          data-add={kind}
          onClick={() => openLayer({ name: "create", kind })}
        >
          <b className="block font-semibold">{kind}</b>
          <span className="text-xs text-mut">{kinds[kind]}</span>
        </button>
      ))}
    </section>
  ));
}

/** The default name, numbered if a workload or Service has it already. */
function freeName(kind: string, manifest: unknown): string {
  const { workloads = {}, services = {} } = currentScene() ?? {};
  const [namespace, name] = [textAt(manifest, "metadata.namespace"), textAt(manifest, "metadata.name")];
  const isTaken = (text: string): boolean =>
    kind === "Service"
      ? Object.hasOwn(services, `${namespace}/${text}`)
      : Object.hasOwn(workloads, `${kind}/${namespace}/${text}`);
  let free = name;
  for (let n = 2; isTaken(free); n++) free = `${name}-${n}`;
  return free;
}

/** Kinds that appear on the stage when created. Creating any other kind shows a toast. */
const DRAWN_KINDS: ReadonlySet<CreatableKind> = new Set([
  "Deployment",
  "StatefulSet",
  "DaemonSet",
  "Job",
  "Pod",
  "Service",
]);

interface CreateFormProps {
  readonly kind: CreatableKind;
  /** The workload that the object targets. */
  readonly found?: Inspection;
  readonly children?: ReactNode;
}

function CreateForm({ kind, found, children }: CreateFormProps): ReactNode {
  const draftKey = `create ${kind} ${found?.title ?? ""}`;
  const draft = useDrafts((drafts) => drafts[draftKey]) ?? NO_DRAFT;
  const form = CREATE_FORMS[kind];
  const defaults = form.manifest(found?.object);
  const fields = form.fields(defaults);
  const [name] = useState(() => freeName(kind, defaults));
  const finish = (output: string): void => {
    discardDraft(draftKey);
    if (!DRAWN_KINDS.has(kind)) toast("info", output, formMessages().inObjectsView);
    if (getLayer("create")?.kind === kind) closeLayer("create");
  };
  return (
    <FieldsForm
      isNew
      draftKey={draftKey}
      draft={draft}
      object={applyValues(defaults, fields, { name })}
      fields={fields}
      lineOf={(after) => createLine(after, found?.object)}
      podLabels={found?.podLabels}
      onApplied={finish}
    >
      {children}
    </FieldsForm>
  );
}

function FormOfWorkload({ id, ...props }: CreateFormProps & { readonly id: string }): ReactNode {
  const found = useInspection({ kind: "workload", id }, true);
  // The form and its input stay if the workload is deleted.
  const [last, setLast] = useState<Inspection>();
  if (found?.object && found !== last) setLast(found);
  if (last)
    return (
      <CreateForm {...props} found={last}>
        {!found?.object && <DeletedNote />}
        {props.children}
      </CreateForm>
    );
  return (
    <>
      {props.children}
      <p className="text-mut">{found === undefined ? inspectorMessages().loading : formMessages().deleted}</p>
    </>
  );
}

/** A workload picker. Defaults to the last workload that has no Service of the same name. */
function WorkloadChoice({
  kind,
  workload,
}: {
  readonly kind: CreatableKind;
  readonly workload: string | undefined;
}): ReactNode {
  const { workloadKinds = [] } = CREATE_FORMS[kind];
  const words = formMessages();
  const ids = useCluster(
    useShallow((state) =>
      listsOf(state).workloads.filter((id) => {
        const view = sceneOf(state)?.workloads[id];
        return view && workloadKinds.includes(view.kind) && (!view.system || id === workload);
      }),
    ),
  );
  const isUnexposed = (id: string): boolean =>
    currentScene()?.services[id.slice(id.indexOf("/") + 1)] === undefined;
  const [proposed] = useState(() => (kind === "Service" ? ids.findLast(isUnexposed) : undefined) ?? ids[0]);
  const id = workload ?? proposed ?? ids[0];
  if (id === undefined) return <p className="text-mut">{words.needsWorkload(workloadKinds)}</p>;
  return (
    <FormOfWorkload key={id} id={id} kind={kind}>
      <Field label={words.workload} layout="inline">
        <Select
          className="max-w-52"
          value={id}
          data-field="workload"
          onChange={({ target }) => openLayer({ name: "create", kind, workload: target.value })}
        >
          {ids.map((option) => (
            <option key={option} value={option}>
              {option.replace("/default/", "/")}
            </option>
          ))}
        </Select>
      </Field>
    </FormOfWorkload>
  );
}

export function CreatePanel({ kind, workload, opener }: LayerOf<"create">): ReactNode {
  // Not `useRestoreFocus`: the workload cards, and with them the opener, are hidden before this panel has loaded.
  const [first] = useState(opener);
  useEffect(
    () => () => {
      if (first instanceof HTMLElement && document.activeElement === document.body) first.focus();
    },
    [first],
  );
  const words = formMessages();
  const title = kind ? words.create(kind) : words.add;
  const heading = useRef<HTMLHeadingElement>(null);
  // The pressed button has unmounted, so move the focus to the new title.
  useEffect(() => {
    if (title) heading.current?.focus();
  }, [title]);
  return (
    <aside className="inspector" aria-label={title} data-create={kind ?? ""}>
      <div className="flex items-center gap-1 border-b border-line p-2">
        {kind && (
          <Button tone="plain" icon label={words.back} onClick={() => openLayer({ name: "create" })}>
            <ArrowLeft size={15} />
          </Button>
        )}
        <h2
          ref={heading}
          tabIndex={-1}
          className="mr-auto min-w-0 pl-2 text-sm font-semibold outline-none wrap-anywhere"
        >
          {title}
        </h2>
        <CloseButton label={text.inspector.close} onClick={() => closeLayer("create")} />
      </div>
      <div className="min-h-0 flex-1 overflow-auto px-4 py-3 text-sm">
        <TestRunNote />
        {kind === undefined ? (
          <>
            <KindList />
            <SampleApp />
          </>
        ) : CREATE_FORMS[kind].workloadKinds ? (
          <WorkloadChoice key={kind} kind={kind} workload={workload} />
        ) : (
          <CreateForm key={kind} kind={kind} />
        )}
      </div>
    </aside>
  );
}
