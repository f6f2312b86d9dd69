/** Longest line, in characters: a program may never end the one that it writes. */
const LONGEST_LINE = 100_000;

/** Gathers text to whole lines, as a log has them. `flush` gives out what has no end yet. */
export function byLines(line: (text: string) => void): { write: (text: string) => void; flush(): void } {
  let rest = "";
  return {
    write(text) {
      rest += text;
      // What grows by a character at a time is not looked through each time.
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
