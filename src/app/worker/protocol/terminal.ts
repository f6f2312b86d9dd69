/** The worker's responses and events for the page's terminal. */
import type { ObjectRef } from "../../../machine/userland/io";
import type { FolderLineEnd } from "../../../shared/contracts/folders";
import type { RequestFailure } from "../../../shared/contracts/request-failure";

/** The result of a terminal command. */
export interface LineEnd {
  readonly code: number;
  /** The codes of the last pipeline's earlier commands. */
  readonly pipeCodes?: readonly number[];
  /** The working directory afterwards. */
  readonly cwd: string;
  /** Input lines that the command did not read, which go to the prompt. */
  readonly unread: readonly string[];
  /** The last failed request of kubectl, if the command failed. */
  readonly failure?: RequestFailure;
  /** Present if the line referred to a folder of Files. */
  readonly inFolders?: FolderLineEnd;
}

export interface ShellStateResponse {
  readonly cwd: string;
  readonly history: readonly string[];
}

/** Returns Tab completions for `text`, the line up to the cursor. */
export interface CompletionRequest {
  readonly t: "complete";
  readonly session: string;
  readonly text: string;
  readonly width: number;
  /** Files of the user's folders, which may not be on the workstation yet. */
  readonly paths?: readonly string[];
}

export interface Completion {
  /** The typed part of the word at the cursor, without quotes. */
  readonly prefix: string;
  /** Candidates that start with `prefix`; directories end in a slash. */
  readonly values: readonly string[];
  /** No space goes after the word. */
  readonly noSpace: boolean;
  /** The quote that is open at the cursor; "" for none. */
  readonly quote: string;
}

/** The prompt of a shell inside the running command, as in `ssh`. It is already part of the output. */
export interface InnerPrompt {
  readonly text: string;
  readonly history: readonly string[];
}

export type TerminalEvent =
  /** A command has started; input refers to it by `id`. */
  | { readonly t: "started"; readonly session: string; readonly id: string }
  | {
      readonly t: "output";
      readonly session: string;
      readonly id: string;
      readonly stream: "out" | "err";
      readonly text: string;
      /** The object that this output line describes. */
      readonly ref?: ObjectRef;
    }
  /** Without `prompt`, that shell no longer waits for a command. */
  | { readonly t: "prompt"; readonly session: string; readonly prompt?: InnerPrompt }
  /** Open the browser. */
  | { readonly t: "browse"; readonly session: string; readonly url: string }
  /** Open the editor. */
  | {
      readonly t: "edit";
      readonly session: string;
      readonly id: string;
      readonly name: string;
      readonly text: string;
      /** The working directory on the workstation. */
      readonly cwd: string;
    };
