/** Prints YAML for the page, so that kubectl reads the same values back. */
import { Document, visit, type SchemaOptions, type ToStringOptions } from "yaml";
import { needsDoubleQuotes } from "../../../../shared/text/yaml-scalar";

type YamlStyle = Pick<SchemaOptions & ToStringOptions, "sortMapEntries" | "indentSeq" | "collectionStyle">;

export function toYaml(value: unknown, style: YamlStyle = {}): string {
  const document = new Document(value, { ...style, aliasDuplicateObjects: false, compat: "yaml-1.1" });
  visit(document, {
    Scalar(_key, node) {
      if (needsDoubleQuotes(node.value)) node.type = "QUOTE_DOUBLE";
    },
  });
  return document.toString({ ...style, lineWidth: 0 });
}
