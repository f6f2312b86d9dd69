/** The recordings that `npm run build` has put beside the page (`.ci/record-slides.mjs`). */
export const BUILT_META = "kubarium-recordings";
export const BUILT_FOLDER = "recordings";

/** Their file names, each of which is the start of its key. */
export const builtRecordings = (): readonly string[] =>
  document.querySelector<HTMLMetaElement>(`meta[name="${BUILT_META}"]`)?.content.match(/\w+/g) ?? [];
