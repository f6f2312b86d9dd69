/** The maximum line length in characters. Bounds the buffer if a program never writes a newline. */
const MAX_LINE_LENGTH = 100_000;

/** Buffers text and emits complete lines. `flush` emits the unterminated remainder. */
export function createLineBuffer(onLine: (text: string) => void): {
  write: (text: string) => void;
  flush(): void;
} {
  let rest = "";
  return {
    write(text) {
      rest += text;
      // Avoid rescanning a buffer that grows one character at a time.
      if (!text.includes("\n") && rest.length < MAX_LINE_LENGTH) return;
      const lines = rest.split("\n");
      rest = lines.pop() ?? "";
      for (const completeLine of lines) onLine(completeLine);
      if (rest.length < MAX_LINE_LENGTH) return;
      onLine(rest);
      rest = "";
    },
    flush() {
      if (rest !== "") onLine(rest);
      rest = "";
    },
  };
}
