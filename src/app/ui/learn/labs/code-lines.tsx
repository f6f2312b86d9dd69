import type { ReactNode } from "react";
import { hangingIndent, indentationOf } from "../../core/components/hanging-indent";

/** Long lines wrap as in the editor. @param sign starts each line */
export function CodeLines({ text, sign = "" }: { readonly text: string; readonly sign?: string }): ReactNode {
  return text.split(/(?<=\n)/).map((line, at) => {
    const indentation = indentationOf(line);
    const indent = hangingIndent(sign.length + indentation);
    const start = indentation + Number(/[!-~]/.test(line.charAt(indentation)));
    return (
      <div key={at} style={{ paddingLeft: indent, textIndent: `-${indent}` }}>
        <span className="whitespace-pre">{sign + line.slice(0, start)}</span>
        {line.slice(start)}
      </div>
    );
  });
}
