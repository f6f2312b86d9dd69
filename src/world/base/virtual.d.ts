/** What `.ci/sites.mjs` makes at build time. */
declare module "virtual:sites" {
  /** Texts by address, without `https://`. */
  const texts: Readonly<Record<string, string>>;
  export default texts;
}
