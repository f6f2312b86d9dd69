import type { Traits } from "../kit/runtime";

export const TRAITS: Traits = {
  packaged: {
    ...Object.fromEntries(["psql", "pg_isready", "pg_dump"].map((name) => [name, "postgres"])),
    ...Object.fromEntries(["mysql", "mysqladmin", "mysqldump"].map((name) => [name, "mariadb"])),
  },
};
