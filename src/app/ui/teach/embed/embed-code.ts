/** Validates the Embed form, and writes a figure's HTML. */
import { USER_CONTROLLER, type InsidePlace } from "../../../../shared/contracts/components";
import { DEFAULT_VIEW } from "../../../../shared/contracts/views";
import {
  DEFAULT_FIGURE_VIEW,
  FigureAddressError,
  MAX_FIGURE_WORKERS,
  movesOf,
  type Figure,
  type FigureButton,
} from "../../core/navigation/figure-address";
import { MAX_LINK_LENGTH } from "../../core/persistence/packed";

export type ButtonProblem =
  | { readonly field: "label" }
  /** `near` is a suggestion, or "". */
  | { readonly field: "move"; readonly near: string };

export function buttonProblem({ label, move }: FigureButton): ButtonProblem | undefined {
  if (label.trim() === "" || label.includes(":")) return { field: "label" };
  try {
    movesOf("button", move);
    return undefined;
  } catch (error) {
    if (!(error instanceof FigureAddressError)) throw error;
    return { field: "move", near: "near" in error.problem ? error.problem.near : "" };
  }
}

export function existsInNewCluster(
  { pod, component, host }: InsidePlace,
  { masters = 0, workers = 0 }: Figure,
): boolean {
  const namesOf = (role: string, length: number): readonly string[] =>
    Array.from({ length }, (_, index) => `${role}-${index + 1}`);
  const hosts = [...namesOf("master", masters), ...namesOf("worker", workers)];
  return !pod && component !== USER_CONTROLLER && (host === undefined || hosts.includes(host));
}

/** Drops the pod, machine, namespace and workload that exist only in the page's session. */
export function forNewCluster(figure: Figure): Figure {
  if (figure.inside && existsInNewCluster(figure.inside, figure)) return figure;
  const { view, depth } = figure.view ?? DEFAULT_FIGURE_VIEW;
  return { ...figure, inside: undefined, view: { ...DEFAULT_VIEW, view, depth } };
}

/** Why a figure cannot start from a session with this address and number of workers. */
export function sessionProblem(address: string, workers: number): "workers" | "length" | undefined {
  if (workers > MAX_FIGURE_WORKERS) return "workers";
  return address.length > MAX_LINK_LENGTH ? "length" : undefined;
}

const escapeAttribute = (value: string): string =>
  value.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");

const FRAME_STYLE = "width: 100%; max-width: 800px; height: 420px; border: 0; border-radius: 16px";

export const iframeHtml = (address: string, title: string): string =>
  `<iframe src="${escapeAttribute(address)}" title="${escapeAttribute(title)}" loading="lazy" ` +
  `style="${FRAME_STYLE}"></iframe>`;
