/** The form for a traced request: its source, and its URL with suggestions. */
import { namespacedKey } from "../../../../../shared/kubernetes/namespaced-name";
import { useMemo, useState, type FormEvent, type ReactNode } from "react";
import { insideMessages } from "../../../../i18n/inside";
import { text } from "../../../../i18n/text";
import type { TraceRequest } from "../../../../../shared/contracts/request-trace";
import { clientPods, suggestUrls } from "../../../core/actions/default-request";
import { openRequestTour } from "../../../core/actions/request-actions";
import { failureText } from "../../../core/actions/requests";
import { Button, ButtonRow } from "../../../core/components/button";
import { PanelDialog } from "../../../core/components/dialog";
import { Field, Input, Select } from "../../../core/components/field";
import { currentLists, currentScene } from "../../../core/scene/cluster-store";
import { closeLayer } from "../../../core/navigation/navigation";
import { traceRequest } from "../../../core/session/session-transport";
import { useUi } from "../../../core/settings/ui-store";
import { withScheme } from "./with-scheme";
import "../../../core/components/menu.css";

/** The maximum number of pods listed. Other pods can be selected on the map. */
const MAX_PODS = 200;
const MAX_SUGGESTIONS = 50;

const focusOnMount = (input: HTMLInputElement | null): void => input?.focus();
const close = (): void => closeLayer("request");

function sourceGroups(initial: string): readonly (readonly ["pods" | "machines", readonly string[]])[] {
  const scene = currentScene();
  const { workers, masters } = currentLists();
  const pods = scene ? clientPods(scene).map(namespacedKey).toSorted().slice(0, MAX_PODS) : [];
  return [
    ["pods", initial.includes("/") && !pods.includes(initial) ? [initial, ...pods] : pods],
    ["machines", ["workstation", ...workers, ...(scene?.controlPlane === "managed" ? [] : masters)]],
  ];
}

export function RequestForm(initial: TraceRequest): ReactNode {
  const { form, rows } = insideMessages().request;
  const [from, setFrom] = useState(initial.from);
  const [url, setUrl] = useState(initial.url);
  const [error, setError] = useState<string>();
  const [isSending, setSending] = useState(false);
  const isPresenting = useUi((state) => state.present);
  const groups = useMemo(() => sourceGroups(initial.from), [initial.from]);
  const suggestions = useMemo(() => {
    const scene = currentScene();
    return scene ? suggestUrls(scene, from).slice(0, MAX_SUGGESTIONS) : [];
  }, [from]);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (isSending) return;
    setSending(true);
    traceRequest({ from, url: withScheme(url) }).then(
      ({ id }) => {
        close();
        openRequestTour(id);
      },
      (reason: unknown) => {
        setError(failureText(reason));
        setSending(false);
      },
    );
  };
  return (
    <PanelDialog title={text.menu.sendRequest} onClose={close}>
      <form
        className="grid gap-3"
        style={isPresenting ? { zoom: 1.3 } : undefined}
        data-request-form
        onSubmit={submit}
        onChange={() => setError(undefined)}
      >
        <Field label={rows.from} layout="stacked">
          <Select
            className="w-full"
            value={from}
            data-field="from"
            onChange={({ target }) => setFrom(target.value)}
          >
            <option value="users">{form.users}</option>
            {groups.map(([group, sources]) => (
              <optgroup key={group} label={form[group]}>
                {sources.map((source) => (
                  <option key={source} value={source}>
                    {source === "workstation" ? text.stage.workstation : source}
                  </option>
                ))}
              </optgroup>
            ))}
          </Select>
        </Field>
        <Field
          label="URL"
          layout="stacked"
          hint={suggestions.length > 0 ? form.hint : form.noSuggestions}
          error={error}
        >
          <Input
            ref={focusOnMount}
            required
            value={url}
            data-field="url"
            inputMode="url"
            spellCheck={false}
            autoCapitalize="off"
            onChange={({ target }) => setUrl(target.value)}
          />
        </Field>
        <ul className="max-h-44 overflow-auto empty:hidden" aria-label={form.suggestions}>
          {suggestions.map((one) => (
            <li key={`${one.target.id} ${one.url}`}>
              <button
                type="button"
                className="menu-item w-full text-left"
                data-suggestion
                onClick={() => setUrl(one.url)}
              >
                <span translate="no" className="mono truncate">
                  {one.url}
                </span>{" "}
                <span className="ml-auto truncate text-xs text-mut">
                  {one.target.name}, {one.via}
                </span>
              </button>
            </li>
          ))}
        </ul>
        <ButtonRow>
          <Button onClick={close}>{text.prompts.cancel}</Button>
          <Button tone="primary" type="submit" aria-disabled={isSending}>
            {form.send}
          </Button>
        </ButtonRow>
      </form>
    </PanelDialog>
  );
}
