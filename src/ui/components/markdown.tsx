/**
 * Renders Markdown with React. Embedded HTML is shown as text. It pulls in a parser, so only lazy modules may import
 * it.
 */
import { lexer, type Token, type Tokens } from "marked";
import { Fragment, memo, type ReactNode } from "react";

/** Renders runs of plain text in document order. Not called for code or links. */
export interface Pen {
  (text: string): ReactNode;
  /** Renders extra content below a code block. */
  readonly below?: (code: string) => ReactNode;
}

/** Code wraps only between words, so that readers can retype it. */
const whole = (code: string): ReactNode =>
  code.split(/(\s+)/).map((word, i) => (i % 2 === 0 ? <span key={i}>{word}</span> : word));

const plainly: Pen = (text) => text;

/** Texts refer to the scale buttons by their symbols. A button that is mentioned must be available. */
const SCALES = /^[+−]$/;

const within = ({ tokens = [], text = "" }: { tokens?: Token[]; text?: string }, pen: Pen): ReactNode =>
  tokens.length > 0 ? drawn(tokens, pen) : pen(text);

/** Allows only HTTP and HTTPS links. */
const isSafe = (address: string): boolean => /^https?:\/\//i.test(address);

function part(token: Token, pen: Pen): ReactNode {
  switch (token.type) {
    case "paragraph":
      return <p>{within(token as Tokens.Paragraph, pen)}</p>;
    case "heading":
      return <h4>{within(token as Tokens.Heading, pen)}</h4>;
    case "strong": {
      const strong = token as Tokens.Strong;
      return <strong data-sign={SCALES.test(strong.text) || undefined}>{within(strong, pen)}</strong>;
    }
    case "em":
      return <em>{within(token as Tokens.Em, pen)}</em>;
    case "codespan":
      return <code>{(token as Tokens.Codespan).text}</code>;
    case "code": {
      const { text } = token as Tokens.Code;
      const code = <pre tabIndex={0}>{whole(text)}</pre>;
      return pen.below ? (
        <div className="typed">
          {code}
          {pen.below(text)}
        </div>
      ) : (
        code
      );
    }
    case "br":
      return <br />;
    case "blockquote":
      return <blockquote>{within(token as Tokens.Blockquote, pen)}</blockquote>;
    case "list": {
      const { ordered, items } = token as Tokens.List;
      const rows = items.map((item, i) => <li key={i}>{within(item, pen)}</li>);
      return ordered ? <ol>{rows}</ol> : <ul>{rows}</ul>;
    }
    case "table":
      return table(token as Tokens.Table, pen);
    case "link": {
      const { href } = token as Tokens.Link;
      const inside = within(token as Tokens.Link, plainly);
      return isSafe(href) ? (
        <a href={href} target="_blank" rel="noreferrer">
          {inside}
        </a>
      ) : (
        inside
      );
    }
    case "space":
      return null;
    case "html": {
      const { text } = token as Tokens.HTML;
      return text.startsWith("<!--") ? null : text;
    }
    case "escape":
      return (token as Tokens.Escape).text;
    default:
      return within(token as Tokens.Text, pen);
  }
}

function table({ header, rows }: Tokens.Table, pen: Pen): ReactNode {
  return (
    <table>
      <thead>
        <tr>
          {header.map((cell, i) => (
            <th key={i}>{within(cell, pen)}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, i) => (
          <tr key={i}>
            {row.map((cell, j) => (
              <td key={j}>{within(cell, pen)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const drawn = (tokens: readonly Token[], pen: Pen): ReactNode =>
  tokens.map((token, i) => <Fragment key={i}>{part(token, pen)}</Fragment>);

/** Falls back to the raw text if parsing fails. */
function parsed(text: string, pen: Pen): ReactNode {
  try {
    return drawn(lexer(text), pen);
  } catch {
    return text;
  }
}

interface Props {
  readonly text: string;
  /** Creates the text renderer. */
  readonly pens?: (() => Pen) | undefined;
  /** Preceding text, which is passed through the same renderer first. */
  readonly above?: string | undefined;
}

export const Markdown = memo(function Markdown({ text, pens, above = "" }: Props): ReactNode {
  const pen = pens?.() ?? plainly;
  void parsed(above, pen);
  return parsed(text, pen);
});
