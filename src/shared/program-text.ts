/** What stands for the file of a program: it begins as one does, and is another in another version. */
export const programText = (name: string, version: string): string =>
  `${ELF}\u0002\u0001\u0001 ${name} ${version}\n`;

const ELF = "\u007FELF";

export const isProgramText = (text: string): boolean => text.startsWith(ELF);

/** Which program a file is; undefined: none. */
export const programOfText = (text: string): string | undefined =>
  isProgramText(text) ? text.split(" ")[1] : undefined;

/** The programs of the project "CNI plugins", as its archive and its package have them. */
export const CNI_PLUGINS: readonly string[] = (
  "bandwidth bridge dhcp dummy firewall host-device host-local ipvlan loopback macvlan portmap ptp sbr static tap " +
  "tuning vlan vrf"
).split(" ");
