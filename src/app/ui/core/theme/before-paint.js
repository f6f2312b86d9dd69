// Sets the theme before the first paint: ?theme=light|dark, else what was chosen here before, else the system's.
{
  const params = new URLSearchParams(location.search);
  const isFigure = document.documentElement.toggleAttribute("data-figure", params.has("figure"));
  // Modules cannot load in a sandbox without an origin.
  if (origin === "null" && parent !== window) document.documentElement.dataset.sandboxed = params.get("lang");
  let theme = params.get("theme");
  try {
    if (!isFigure) theme ??= localStorage.getItem("kubarium.theme");
  } catch {
    // storage may be blocked; the system's choice will do
  }
  if (theme !== "light" && theme !== "dark") {
    theme = matchMedia("(prefers-color-scheme: light)").matches ? "light" : "dark";
  }
  document.documentElement.dataset.theme = theme;
}
