/** The placeholder content of an executable: an ELF header, then the program's name and version. */
export const programText = (name: string, version: string): string =>
  `${ELF}\u0002\u0001\u0001 ${name} ${version}\n`;

const ELF = "\u007FELF";

export const isProgramText = (text: string): boolean => text.startsWith(ELF);

/** Returns the program name in a placeholder executable, or undefined for any other file. */
export const programOfText = (text: string): string | undefined =>
  isProgramText(text) ? text.split(" ")[1] : undefined;

/** The executables in the CNI plugins archive and package. */
export const CNI_PLUGINS: readonly string[] = (
  "bandwidth bridge dhcp dummy firewall host-device host-local ipvlan loopback macvlan portmap ptp sbr static tap " +
  "tuning vlan vrf"
).split(" ");
