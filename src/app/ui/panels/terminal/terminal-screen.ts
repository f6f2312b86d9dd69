/** The page's single terminal: xterm plus a `Console`. It outlasts the panel, which only provides its mount point. */
import { Terminal, type IBufferCellPosition, type ILink, type ITheme } from "@xterm/xterm";
import type { TerminalEvent } from "../../../worker/protocol/protocol";
import { dockMessages } from "../../../i18n/dock";
import { clockText } from "../../../i18n/text";
import { currentScene, sceneOf, useCluster } from "../../core/scene/cluster-store";
import { onLines, onWritten, takeTyped } from "../../core/session/typing";
import { onDemonstration } from "../../core/session/demonstration";
import { folderFilePaths, sendTypedLine } from "../../core/files/workstation/typed-lines";
import { focusPanel } from "../../core/hooks/panel-focus";
import { focusEntity } from "../../core/navigation/entity-mark";
import { onKubectlNotes } from "../../core/session/kubectl-log";
import { send } from "../../core/session/session-transport";
import { onTerminalEvent } from "../../core/session/terminal-events";
import {
  browse,
  isLayerOpen,
  select,
  setDock,
  stopDemonstrating,
  useNavigation,
} from "../../core/navigation/navigation";
import { highlight, useUi } from "../../core/settings/ui-store";
import { trackOutputHeight } from "./output-height";
import { lineAt } from "./logical-line";
import { SlideOutput } from "./slide-output";
import { Console } from "./console";
import { openEditor } from "./editing";
import { LineRefIndex, entityOf } from "./object-refs";
import { createBufferedWriter } from "./buffered-writer";
import { nameHintFor } from "./name-hint";
import { readScreenKeyboard, resetScreenKeyboard } from "./screen-keyboard";
import { followOutput, openFitted } from "./viewport";
import { useSlide } from "../../core/session/slide";

export const SESSION = "1";
const SCROLLBACK = 5000;

export interface TerminalScreen {
  readonly console: Console;
  /** Attaches the terminal to `place`. */
  readonly mount: (place: HTMLElement) => void;
  readonly fit: () => void;
  readonly focus: () => void;
  readonly setReader: (on: boolean) => void;
  readonly setFont: (size: number, lineHeight: number) => void;
  readonly onChange: (listener: () => void) => () => void;
  /** Scrolls down by a page. */
  readonly scrollDown: () => void;
  /** Sends the sequence of one key. */
  readonly press: (sequence: string) => void;
}

function themeOf(element: Element): ITheme {
  const style = getComputedStyle(element);
  const token = (name: string): string => style.getPropertyValue(name).trim();
  return {
    background: token("--bg2"),
    foreground: token("--ink"),
    cursor: token("--gold"),
    cursorAccent: token("--bg2"),
    selectionBackground: token("--line2"),
    black: token("--bg"),
    white: token("--ink"),
    brightBlack: token("--dim"),
    brightWhite: token("--ink"),
    red: token("--bad-text"),
    green: token("--ready-text"),
    yellow: token("--gold"),
    blue: token("--pull"),
    magenta: token("--unknown"),
    cyan: token("--creating"),
    brightRed: token("--bad-text"),
    brightGreen: token("--ready-text"),
    brightYellow: token("--gold"),
    brightBlue: token("--pull"),
    brightMagenta: token("--unknown"),
    brightCyan: token("--creating"),
  };
}

function newTerminal(): Terminal {
  return new Terminal({
    allowProposedApi: true,
    convertEol: true,
    cursorBlink: false,
    cursorStyle: "bar",
    cursorWidth: 2,
    cursorInactiveStyle: "outline",
    fontFamily: getComputedStyle(document.documentElement).getPropertyValue("--mono"),
    fontSize: 13,
    lineHeight: 1.2,
    fontWeight: 450,
    fontWeightBold: 650,
    minimumContrastRatio: 4.5,
    scrollback: SCROLLBACK,
    theme: themeOf(document.documentElement),
  });
}

/** Makes lines about an object highlight it on hover and select it on click. */
function linkRows(terminal: Terminal, rows: LineRefIndex): void {
  terminal.registerLinkProvider({
    provideLinks(y, callback) {
      const { text, from, to } = lineAt(terminal, y - 1);
      const ref = rows.find(text);
      if (ref === undefined) {
        callback(undefined);
        return;
      }
      const entity = () => entityOf(ref, currentScene());
      const link: ILink = {
        text,
        range: { start: { x: 1, y: from + 1 }, end: { x: terminal.cols, y: to + 1 } },
        decorations: { pointerCursor: true, underline: false },
        activate: () => select(entity()),
        hover: () => highlight(entity()),
        leave: () => highlight(null),
      };
      callback([link]);
    },
  });
}

/** A full URL, or the address of a forwarded port. */
const ADDRESS = /https?:\/\/[^\s"'<>|]*[\w/]|\b127\.0\.0\.1:\d+/g;

/** A click on an address opens it in the workstation's browser. */
function linkAddresses(terminal: Terminal): void {
  terminal.registerLinkProvider({
    provideLinks(y, callback) {
      const { text, from } = lineAt(terminal, y - 1);
      const cell = (at: number): IBufferCellPosition => ({
        x: (at % terminal.cols) + 1,
        y: from + Math.floor(at / terminal.cols) + 1,
      });
      const links = [...text.matchAll(ADDRESS)].map(({ 0: url, index }): ILink => {
        const range = { start: cell(index), end: cell(index + url.length - 1) };
        return { text: url, range, activate: () => browse(url) };
      });
      callback(links);
    },
  });
}

/** Only the start of a long output is searched for hints. */
const MAX_HINT_SCAN_LENGTH = 4000;

/** Waiting lines that the page entered for dropped files. They must not replace the tabs of a folder in Files. */
const enteredLines = new Set<string>();

function newConsole(
  terminal: Terminal,
  write: (text: string) => void,
  output: Readonly<Record<"begin" | "end", () => void>>,
  changed: () => void,
): Console {
  let printed = "";
  onTerminalEvent((news) => {
    if (news.session === SESSION && news.t === "output" && printed.length < MAX_HINT_SCAN_LENGTH)
      printed += news.text;
  });
  return new Console(
    {
      columns: () => terminal.cols,
      write,
      clear: () => write("\u001B[H\u001B[2J\u001B[3J"),
    },
    {
      async run(line, width) {
        output.begin();
        printed = "";
        const isOnSlide = useSlide.getState().slide !== null;
        const request = {
          t: "shell",
          isTyped: true,
          session: SESSION,
          line,
          width,
          ...(isOnSlide && { isOnSlide }),
        } as const;
        const end = await (enteredLines.delete(line) ? send(request) : sendTypedLine(request)).finally(
          output.end,
        );
        const remark = nameHintFor(printed);
        if (remark !== "") write(`\u001B[90m${remark}\u001B[0m\r\n`);
        return end;
      },
      input: (id, input) => send({ t: "shell-input", id, input }),
      complete: async (text, width) =>
        send({ t: "complete", session: SESSION, text, width, paths: await folderFilePaths() }),
      unfinished: (line) => send({ t: "unfinished", line }),
      state: () => send({ t: "shell-state", session: SESSION }),
    },
    changed,
  );
}

/** Notifies the console when the cluster is rewound or replaced. */
function watchRewinds(console: Console, slideOutput: SlideOutput): void {
  useCluster.subscribe((state, before) => {
    if (state.epoch === before.epoch) return;
    highlight(null);
    slideOutput.flush();
    const opened = sceneOf(state)?.openedAt ?? 0;
    const { rewound, another } = dockMessages().terminal;
    const isReplaced = before.status === "starting" && !state.recovered;
    const word = isReplaced ? another : rewound(clockText(state.clock.time - opened));
    // A deck replaces its cluster to show another step, which is nothing that the user did.
    void console.handleRewind(isLayerOpen("moment") ? "" : word);
    if (isReplaced && isLayerOpen("moment")) console.clear();
  });
}

/** Prints stage actions and lesson commands among the user's own. */
function echoExternalCommands(console: Console, beginOutput: (isDemonstrated: boolean) => void): void {
  onKubectlNotes((text, isOutput) =>
    isOutput ? console.show("answer", text.trimEnd()) : console.note(text),
  );
  onDemonstration((event) => {
    if (event.t === "clear") console.clear();
    else if (event.t === "begin") beginOutput(true);
    else console.show(event.t, event.text);
  });
}

function newHome(terminal: Terminal): HTMLElement {
  const home = document.createElement("div");
  home.className = "terminal-home size-full";
  home.translate = false;
  home.addEventListener("focusin", () => stopDemonstrating());
  readScreenKeyboard(home, (keys) => terminal.input(keys));
  return home;
}

/** @returns a function to call at the start of a command or of a lesson's demonstration */
function trackOutput(terminal: Terminal, slideOutput: SlideOutput): (isDemonstrated?: boolean) => void {
  const beginHeight = trackOutputHeight(terminal);
  return (isDemonstrated) => {
    beginHeight(isDemonstrated);
    slideOutput.begin();
  };
}

function handleEvents(slideOutput: SlideOutput, console: Console, rows: LineRefIndex): void {
  onTerminalEvent((news: TerminalEvent) => {
    if (news.session !== SESSION) return;
    if (news.t === "edit") edit(news, console);
    if (news.t === "browse") browse(news.url);
    if (news.t === "output" && news.ref) rows.note(news.text, news.ref);
    if (news.t === "prompt") slideOutput.flush();
    if (news.t === "output") slideOutput.add(news.text);
    else console.handleEvent(news);
  });
}

let instance: TerminalScreen | undefined;

/** Returns the terminal, creating it on first use. */
export function terminalScreen(): TerminalScreen {
  return (instance ??= createTerminalScreen());
}

function createTerminalScreen(): TerminalScreen {
  const terminal = newTerminal();
  followOutput(terminal);
  const rows = new LineRefIndex();
  const listeners = new Set<() => void>();
  const write = createBufferedWriter(terminal);
  const slideOutput = new SlideOutput(terminal, { write, console: () => console, fit: () => fit?.() });
  const beginOutput = trackOutput(terminal, slideOutput);
  const output = { begin: beginOutput, end: () => slideOutput.flush(true) };
  const console: Console = newConsole(terminal, write, output, () => listeners.forEach((one) => one()));
  const home = newHome(terminal);

  terminal.onData((data) => console.type(data));
  // Resizing rewraps all lines, including the prompt.
  terminal.onResize(() => console.refresh());
  terminal.attachCustomKeyEventHandler(
    (event) => !slideOutput.turnsPage(event) && handlePageKey(event, terminal, console),
  );
  linkRows(terminal, rows);
  linkAddresses(terminal);
  handleEvents(slideOutput, console, rows);
  useUi.subscribe((state, before) => {
    if (state.theme !== before.theme) terminal.options.theme = themeOf(document.documentElement);
  });

  let fit: (() => void) | undefined;
  return {
    console,
    fit: () => fit?.(),
    mount(place) {
      place.append(home);
      if (fit) {
        fit();
        return;
      }
      fit = openFitted(terminal, home);
      fit();
      watchRewinds(console, slideOutput);
      const early = takeTyped();
      if (early !== "") console.type(early);
      onLines((lines) => {
        for (const line of lines) enteredLines.add(line);
        return console.enqueueLines(lines);
      });
      onWritten((command) => {
        console.offer(command);
        terminal.focus();
      });
      void console.begin().then(() => echoExternalCommands(console, beginOutput));
    },
    focus: () => terminal.focus(),
    scrollDown: () => terminal.scrollPages(1),
    setReader: (on) => void (terminal.options.screenReaderMode = on),
    setFont(fontSize, lineHeight) {
      if (terminal.options.fontSize === fontSize && terminal.options.lineHeight === lineHeight) return;
      terminal.options = { fontSize, lineHeight };
      fit?.();
    },
    onChange(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    press(sequence) {
      resetScreenKeyboard(home);
      terminal.input(sequence);
    },
  };
}

function edit({ id, name, text, cwd }: Extract<TerminalEvent, { t: "edit" }>, console: Console): void {
  openEditor({
    id,
    name,
    text,
    ...console.invocation,
    // The line may have changed the directory before it opened the editor.
    cwd,
    done: (saved) => console.submitEdit(id, saved),
  });
}

/** Blurs explicitly instead of waiting for the browser, so the next key reaches the stage. */
function closeTerminal(terminal: Terminal): void {
  terminal.blur();
  const { selected } = useNavigation.getState();
  if (selected) focusEntity(selected);
  setDock(null);
}

/**
 * Intercepts keys that are not for the shell. Escape focuses the learning panel. Without one, it closes an idle
 * terminal; otherwise it first focuses the dock tab, which explains the next press.
 * @returns whether xterm should handle the key
 */
function handlePageKey(event: KeyboardEvent, terminal: Terminal, console: Console): boolean {
  if (event.type !== "keydown") return true;
  const control = event.ctrlKey || event.metaKey;
  if (event.key === "Escape" || (event.key === "Tab" && event.shiftKey) || (control && event.key === "`")) {
    event.preventDefault();
    event.stopPropagation();
    if (event.key === "Escape" && focusPanel()) return false;
    if (event.key === "Escape" && console.idle) closeTerminal(terminal);
    else document.getElementById("dock-tab-kubectl")?.focus();
    return false;
  }
  // Ctrl+C copies if there is a selection, and interrupts otherwise.
  if (control && event.key.toLowerCase() === "c" && terminal.hasSelection()) return false;
  if (control && event.key.toLowerCase() === "v") return false;
  // On a Mac the command key belongs to the page and the browser.
  return !event.metaKey;
}
