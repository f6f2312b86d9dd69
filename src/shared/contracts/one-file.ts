/** The format of `kubarium.html`, and the API that its loader gives the page. See src/app/one-file/README.md. */

export const ONE_FILE_NAME = "kubarium.html";

/** The content that a saved copy opens with. Anyone can alter a copy, so this is input from outside. */
export interface CarriedContent {
  /** A query, such as `?assign=44`, or empty. It may end with a fragment. */
  readonly address: string;
  /** Texts by file name. */
  readonly files: Readonly<Record<string, string>>;
}

/** The content to save with a copy. */
export interface OneFileContent extends Partial<CarriedContent> {
  /** Otherwise each lab among the files is saved without its solutions. */
  readonly includeSolutions?: boolean;
}

/** The start tag of the element whose text is `CarriedContent`: JSON, in UTF-8, in base64. Empty in the plain file. */
export const CARRIED_TAG = '<script type="text/plain" id="carried">';

/** `window.kubariumFile`. Only `core/navigation/page-source.ts` reads it. */
export interface FileLoader {
  /** Undefined in the plain file and in frames. */
  readonly carried: CarriedContent | undefined;
  /** True if the file was opened without an address of its own, so that the loader has set the carried one. */
  readonly isAtStart: boolean;
  /** The file's own text, without carried content. */
  plainHtml(): PromiseLike<string>;
  /** A frame's `srcdoc`, which shows the page at this absolute address. */
  frameHtml(address: string): string;
  /** That address, within such a frame. */
  readonly frameAddress: string | undefined;
}
