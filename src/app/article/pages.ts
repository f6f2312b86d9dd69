/** The entry that `.config/article.mjs` runs. */
import german from "../lessons/lecture/de.md?raw";
import english from "../lessons/lecture/en.md?raw";
import { readLecture } from "../lessons/lecture/read-lecture";
import { renderArticles, type ArticleAssets } from "./render";

export const articlePages = (assets: ArticleAssets): ReadonlyMap<string, string> =>
  renderArticles({ en: readLecture(english), de: readLecture(english, german) }, assets);
