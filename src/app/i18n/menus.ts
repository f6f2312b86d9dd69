import { menus as english, type MenuMessages } from "./en/menus";
import { activeTranslations } from "./text";

export const menuMessages = (): MenuMessages => activeTranslations?.menus ?? english;
