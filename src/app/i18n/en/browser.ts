/** English messages for the workstation's browser. */
export const browser = {
  label: "Browser of the workstation",
  page: "The page",
  address: "Address",
  back: "Back",
  reload: "Reload",
  close: "Close the browser (Esc)",
  loading: "Waiting for a response…",
  plain: "shown without scripts, images and linked styles",
  cut: "truncated; use curl for the full response",
  hosts: "The workstation cannot resolve this name. To add it to /etc/hosts, run:",
  about: "This browser runs on the simulated workstation. It can reach the same addresses as curl.",
  ways: "External addresses",
  noWays: "No Service can be reached from outside yet.",
  forward: "To reach another Service at localhost:8080, forward that port:",
  failed: "This page cannot be reached",
  noAddress: "This is not a valid URL.",
  untrusted: "The browser does not trust this certificate",
  anyway: "Continue anyway",
  user: "User",
  password: "Password",
  passwordKept:
    "Do not enter a real password. It is saved in the session, and shared through links, files and classes.",
  logIn: "Log in",
};

export type BrowserMessages = typeof browser;
