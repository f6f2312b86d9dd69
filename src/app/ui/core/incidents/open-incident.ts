import { closeLayer, openLayer } from "../navigation/navigation";

/**
 * Opens an incident, as `?incident=NUMBER&catalog=KEY` does. Its code loads with its panel.
 * @param number without one, the panel offers a new incident
 * @param catalog the key of a teacher's own catalog
 */
export function openIncident(number?: number | string, catalog = ""): void {
  closeLayer("help", "course", "homework", "deck");
  openLayer({ name: "incident", number: String(number ?? ""), catalog });
}
