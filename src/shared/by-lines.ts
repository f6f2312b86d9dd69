/** In characters. Bounds the buffer if a program never writes a newline. */
const LONGEST_LINE = 100_000;

/** Buffers text and emits complete lines. `flush` emits the unterminated remainder. */
export function byLines(line: (text: string) => void): { write: (text: string) => void; flush(): void } {
  let rest = "";
  return {
    write(text) {
      rest += text;
      // Avoid rescanning a buffer that grows one character at a time.
      if (!text.includes("\n") && rest.length < LONGEST_LINE) return;
      const lines = rest.split("\n");
      rest = lines.pop() ?? "";
      for (const one of lines) line(one);
      if (rest.length < LONGEST_LINE) return;
      line(rest);
      rest = "";
    },
    flush() {
      if (rest !== "") line(rest);
      rest = "";
    },
  };
}
