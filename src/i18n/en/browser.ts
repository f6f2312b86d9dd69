/** English messages for the workstation's browser. */
export const browser = {
  label: "Browser of the workstation",
  page: "The page",
  address: "Address",
  back: "Back",
  reload: "Load again",
  close: "Close the browser (Esc)",
  loading: "Waiting for the answer…",
  plain: "shown without scripts, pictures and linked styles",
  cut: "only its beginning is shown; curl gets all of it",
  hosts: "The workstation does not know this name. This line in the terminal tells it:",
  about: "This browser runs on the simulated workstation. It reaches what curl reaches there.",
  ways: "Ways into the cluster",
  noWays: "No Service can be reached from outside yet.",
  forward: "Other Services answer at localhost:8080 once you forward that port:",
  failed: "This page cannot be reached",
  noAddress: "That is no address of a web page.",
  untrusted: "The browser does not trust this certificate",
  anyway: "Go on anyway",
  user: "User",
  password: "Password",
  passwordKept:
    "Type no real password. It stays in the session, and so goes into links, into files and to a class.",
  passwordToClass: "Type no real password. Every device of your class gets it, and so do links and files.",
  logIn: "Log in",
};

export type BrowserMessages = typeof browser;
