/** The Mermaid export of the open view. */
import { create } from "zustand";

/** `toMermaid` is null while the view cannot be exported as Mermaid text. */
export const useMermaid = create<{ readonly toMermaid: (() => string) | null }>()(() => ({
  toMermaid: null,
}));

/** @returns a function that withdraws the export */
export function offerMermaid(toMermaid: () => string): () => void {
  useMermaid.setState({ toMermaid });
  return () => useMermaid.setState({ toMermaid: null });
}
