/** The lecture and its article in the top bar's menus. */
import type { ReactNode } from "react";
import { articleAddress } from "../../i18n/article-address";
import { deckMessages } from "../../i18n/deck";
import { attempt } from "../actions/requests";
import { MenuItem } from "../components/menu";

export function LectureItem(): ReactNode {
  const { present, hint } = deckMessages().lecture;
  const open = (): void =>
    attempt(
      present,
      import("./open").then(({ openLecture }) => openLecture()),
    );
  return (
    <MenuItem hint={hint} onSelect={open}>
      {present}
    </MenuItem>
  );
}

export function ArticleItem(): ReactNode {
  const { article, articleHint } = deckMessages().lecture;
  return (
    <MenuItem hint={articleHint} onSelect={() => window.open(articleAddress(), "_blank", "noopener")}>
      {article}
    </MenuItem>
  );
}
