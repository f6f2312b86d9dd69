/** Search with all of the page's actions, even if no menu has loaded. */
import "./menu-actions";

export { CommandPalette } from "../search/command-palette";
export { publicSearch } from "../search/search";
