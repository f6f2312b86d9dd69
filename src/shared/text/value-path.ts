/** The syntax of Helm's `--set`: paths such as `image.tag` and `ports[0].name`, and lists of `path=value`. */

export type ValuePath = readonly (string | number)[];

const KEY = /((?:\\.|[^.[\]\\])+)|\[(\d{1,5})\]/gs;

/** Splits `a.b[0]=x,c={d,e}` at commas outside braces. The groups are the path, the `=` and the value. */
export const SET_PAIR = /((?:\\.|[^\\=,])+)(=?)(\{(?:\\.|[^}\\])*\}|(?:\\.|[^,\\])*),?/gsy;

const unescaped = (text: string): string => text.replace(/\\(.)/gs, "$1");

export const parseValuePath = (text: string): ValuePath =>
  [...text.matchAll(KEY)].map(([, name, place]) => (name === undefined ? Number(place) : unescaped(name)));
