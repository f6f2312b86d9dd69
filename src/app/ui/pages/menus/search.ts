/** Search with all of the page's actions, even if no menu has loaded. */
import "./menu-actions";

export { CommandPalette } from "../../learn/search/command-palette";
export { publicSearch } from "../../learn/search/search";
