/** The lessons in German, by the paths of their files. */
export const lessonFiles = import.meta.glob<string>("../../lessons/de/*.md", {
  query: "?raw",
  import: "default",
  eager: true,
});
