import { yaml } from "@codemirror/lang-yaml";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { tags } from "@lezer/highlight";
import { KEY_COLOUR } from "./editor-setup";

const colours = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: KEY_COLOUR },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--gold)" },
  { tag: [tags.comment, tags.meta], color: "var(--dim)" },
  { tag: [tags.string, tags.content], color: "var(--ink)" },
  { tag: tags.punctuation, color: "var(--mut)" },
]);

export const yamlSupport = (): Extension => [yaml(), syntaxHighlighting(colours)];
